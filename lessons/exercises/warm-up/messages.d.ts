export interface Messages {
  /** From Alice to the app. `null` means that the station has not answered. */
  weather: { body: { city: string }; answer: { degrees: number | null } }
  /** From the app to `station`. */
  measure: { body: { city: string }; answer: { degrees: number } }
}
