/** The fields that v1 knows. A stored profile can have more. */
export interface Profile {
  name: string
  theme: string
  address: { street: string; city: string }
}

export interface Messages {
  /** From Alice to v1. The theme in the answer must be `light` or `dark`. */
  move: { body: { city: string }; answer: { theme: string } }
  /** From either version to `db`. */
  load: { body: object; answer: { profile: Profile } }
  /** From either version to `db`. It replaces the whole profile. */
  save: { body: { profile: Profile }; answer: object }
}
