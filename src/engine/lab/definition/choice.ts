/** The choice that every machine has. `wait 150` waits for 150 ms, and `wait` until the situation changes. */
export const WAIT_CHOICE = 'wait'

export const nameOfChoice = (choice: string): string => choice.split(' ')[0]!
