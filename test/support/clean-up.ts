const pending: (() => unknown)[] = []

export const cleanUpAfterTest = (step: () => unknown): void => void pending.push(step)

/** The latest step comes first, so that a program ends before its folder is removed. */
export const cleanUp = async (): Promise<void> => {
  for (const step of pending.splice(0).reverse()) await step()
}
