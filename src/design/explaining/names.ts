import { capitalise } from '#/engine/lab/story/sentence.ts'
import type { Machine } from '../reading/parts.ts'

/** `europe` becomes Europe, but `us` and `eu-west` begin with abbreviations. */
export const placeNameOf = (place: string): string =>
  capitalise(place.replace(/^([a-z]{2}|usa)(?=-|$)/, letters => letters.toUpperCase()))

/** A machine whose id is the name of its part is called what that part is called, such as `the bank`. */
export const machineNameOf = ({ id, part }: Machine): string => (id === part.name ? part.called : id)

export const lowerFirst = (text: string): string => text.replace(/^./, first => first.toLowerCase())
