/** `isConfirmed` is false if the terminal was asked to copy, because it does not say whether that worked. */
export const noticeAfterCopy = (isConfirmed: boolean): string =>
  isConfirmed ? 'Copied to the clipboard.' : 'Sent to the clipboard, if your terminal allows that.'
