import type { TextField } from '../../widgets/prose/text-field.ts'
import { type AnswerInput, isKeyBoundInAnswerInput, withTypedText } from './answer-input.ts'

/** Null unless the question is waiting for a number. */
export const answerFieldOf = <State>(
  input: AnswerInput | undefined,
  withInput: (input: AnswerInput) => State,
): TextField<State> | null =>
  input?.format === 'number' && input.phase === 'answer'
    ? {
        text: input.typed,
        isNumeric: true,
        isKeyBound: id => isKeyBoundInAnswerInput(input, id),
        withText: text => withInput(withTypedText(input, text)),
      }
    : null
