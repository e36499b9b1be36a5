// The ways in which work is repeated, lost or left half done.
export const BREACH_MECHANISMS = {
  'lost-update': {
    cause: 'overwritten in {part} by a list that was read earlier',
    name: 'A lost update',
    explanation:
      'Two requests read the same list, and each wrote it back with its own item. The second write replaced the first.',
    question: 'What happens between reading the list and writing it back? Could {part} make the change itself?',
    lesson: 'base/acid-or-base',
  },
  'last-write-wins': {
    cause: '{part} kept only the later of two writes',
    name: 'Last write wins',
    explanation:
      'Two requests wrote a whole list, and neither had seen the item of the other. The copies agreed on the later write, and dropped the earlier one.',
    question: 'Both writes were right. What would {part} need to know to keep both?',
    lesson: 'base/conflict-resolution',
  },
  'never-copied': {
    cause: 'the other machines of {part} never heard of it',
    name: 'Separate copies',
    explanation: 'The machines of {part} share nothing, so a customer who comes to another one does not find the item.',
    question: 'How could the other machines of {part} learn of a write, without anybody waiting for that?',
    lesson: 'base/eventual-consistency',
  },
  'split-brain': {
    cause: '{part} had a second {primary}',
    name: 'Split brain',
    explanation:
      'A replica took the silence of the {primary} for a crash, and took over. Each went on by itself, and the writes of one were discarded when they met again.',
    question: 'How many machines of {part} have to agree before one may confirm a write?',
    lesson: 'failures/symmetric-partition',
  },
  'check-then-act': {
    cause: 'two requests read the same stock from {part}',
    name: 'Check, then act',
    explanation: 'Both requests read the stock before either had written, so both sold the same item.',
    question: 'What can happen between the check and the write? Could {part} do both at once?',
    lesson: 'base/acid-or-base',
  },
  'independent-copies': {
    cause: '{part} sold an item without asking its other machines',
    name: 'Uncoordinated writes',
    explanation:
      'Each request was decided from a copy that did not have the other sale yet. Peers do not put sales in order. They can merge them later, but cannot take one back.',
    question: 'Two carts can be merged. Can two sales of one item? Who may decide about it?',
    lesson: 'cap/consistency',
  },
  'quorum-race': {
    cause: 'two requests read the same stock from a quorum of {part}',
    name: 'A quorum is not a lock',
    explanation:
      'Overlapping quorums let a read see every finished write. They do not join a read and a write into one step, so both requests saw the same item.',
    question: 'Who in {part} puts two concurrent sales in order?',
    lesson: 'base/tunable-consistency',
  },
  'confirmed-too-early': {
    cause: 'confirmed before {part} had an item for it',
    name: 'A confirmation ahead of the stock',
    explanation:
      'The request was confirmed when it entered the queue, before anybody had asked {part} whether an item was left.',
    question: 'Which step has to come before the confirmation?',
    lesson: 'scaling/queues',
  },
  'answered-too-early': {
    cause: 'answered without waiting for the job in {part}',
    name: 'An answer ahead of the work',
    explanation:
      'A request does not wait for the job that it leaves for {part}. So its answer cannot contain what the job finds out, or say whether the job has worked.',
    question: 'What does the customer have to learn from the answer? Which steps can really come after it?',
    lesson: 'scaling/queues',
  },
  'retries-multiply': {
    cause: 'too many tries reached {part}',
    name: 'Retry amplification',
    explanation:
      'Each layer that retries repeats all the tries of the layers below it. So the calls multiply, just when {part} is in trouble.',
    question: 'Multiply the tries of every layer on the way to {part}. How many of those layers have to retry?',
    lesson: 'fallacies/backoff',
  },
  'retry-without-key': {
    cause: 'a retry was taken for a new request',
    name: 'A retry without a key',
    explanation:
      'The app server cannot tell a retry from a new request, so it gives it a new id and does it all again.',
    question: 'How could an app server know that it has seen this request before?',
    lesson: 'start/one-click',
  },
  'call-without-key': {
    cause: '{part} could not recognise a repeat',
    name: 'A call without a key',
    explanation:
      'The step ran again because an answer was missing or late, and nothing told {part} that it was the same.',
    question: 'Your servers know that this is the same request. How could {part} know?',
    lesson: 'start/one-click',
  },
  'early-redelivery': {
    cause: '{part} delivered a job again while a worker was still at it',
    name: 'A visibility timeout that is too short',
    explanation:
      'The job took longer than {part} waits for an acknowledgement (redeliverMs), so it was handed out again while the first delivery was still running.',
    question: 'How long does the job take, and how long does {part} wait for it?',
    lesson: 'scaling/queues',
  },
  'fallback-repeats': {
    cause: 'it was done at {part}, and again by the alternative step',
    name: 'A fallback after an unknown outcome',
    explanation:
      'A missing answer does not say whether a step or its fallback took effect. One of them had, and the other did it again in a place that does not know the key.',
    question: 'What does the caller know about {part} when the time runs out?',
    lesson: 'start/one-click',
  },
  'repeated-step': {
    cause: 'two steps of one request both did it',
    name: 'Two steps with one name',
    explanation: 'Steps with one name count together, and this request has more than one.',
    question: 'Are both steps meant to happen? If so, do they mean the same thing?',
    lesson: 'start/one-click',
  },
  'skipped-step': {
    cause: 'the request went on without its step at {part}',
    name: 'A step that was skipped',
    explanation:
      'The step is optional, or one of two alternatives, so the request went on without it. Nothing was left to do it later.',
    question: 'Can the request really do without {part}? If the step only has to wait, who would remember it?',
    lesson: 'challenges/containing-failure',
  },
  'skipped-check': {
    cause: 'a repeat went on without its check at {part}',
    name: 'A check that was skipped',
    explanation:
      'The step that stops a repeat is optional, or one of two alternatives. The repeat went on without it, and did the work again.',
    question: 'If {part} cannot say whether the work is done, is it safe to do it?',
    lesson: 'start/one-click',
  },
  'unknown-outcome': {
    cause: 'a step at {part} took effect, but its caller never heard so',
    name: 'A timeout taken for a failure',
    explanation:
      'The step took effect at {part}, but its answer did not come in time. The caller cannot know that it worked, and so neither goes on nor takes it back.',
    question: 'What does the caller know about {part} when the time runs out? Who could ask again, with the same key?',
    lesson: 'start/one-click',
  },
  'dual-write': {
    cause: 'the write was made, but its job never reached {part}',
    name: 'A dual write',
    explanation:
      'The request writes to a database and then to {part}, and no transaction covers both. It stopped in between, so the write is there and its job is not.',
    question: 'Could the job be stored together with the write, and be sent from there?',
    lesson: 'onward/transactions',
  },
  'job-before-commit': {
    cause: 'work left before {part} had committed',
    name: 'Work that left before the commit',
    explanation:
      'A job or a call leaves at once, even from inside a transaction. It can overtake the write to {part}, and stays done if the commit never comes.',
    question: 'How could the job wait for the commit, and still be sure to leave after it?',
    lesson: 'onward/transactions',
  },
  'undo-lost': {
    cause: 'the undo at {part} never happened',
    name: 'A forgotten undo',
    explanation:
      'Only the memory of one app server knew that the step had to be undone. The server crashed, or the undo failed, and nobody else knew.',
    question: 'Who remembers a half-done request when its server is gone?',
    lesson: 'onward/transactions',
  },
  'undone-too-soon': {
    cause: 'a step at {part} was undone, although the request was not over',
    name: 'An undo after an unknown outcome',
    explanation:
      'A later step seemed to have failed, so this one was undone. But that step had taken effect, or a retry finished the request. A key does not bring back a call that was undone.',
    question: 'Does an error or a timeout mean that the request will never be finished?',
    lesson: 'onward/transactions',
  },
  'partial-undo': {
    cause: 'the step at {part} was undone, and another was not',
    name: 'A partial undo',
    explanation:
      'The request could not be finished, so its step at {part} was undone. Another step stayed done, because no undo covers it.',
    question: 'Which of the steps that were done have an undo? Could the others come later?',
    lesson: 'onward/transactions',
  },
  'marked-too-early': {
    cause: 'a record in {part} stood for work that was never done',
    name: 'Marked as done too early',
    explanation:
      'The record that says "done" was there before all the work was. A repeat, or another consumer that looks for the same record, takes it at its word and skips the rest.',
    question: 'Which steps come after the record? Could they be committed with it, or be safe to repeat?',
    lesson: 'scaling/queues',
  },
  'check-then-record': {
    cause: 'the step at {part} was repeated before its record was there',
    name: 'A gap between a check and its record',
    explanation:
      'The request looks for its record in one step, and saves it in another. A repeat that looks before the record is saved finds nothing, and goes on too.',
    question: 'What happens between the check and the record? Could {part} recognise the repeat itself?',
    lesson: 'scaling/queues',
  },
  'no-unique-constraint': {
    cause: '{part} stored a repeated save as a second record',
    name: 'No unique constraint',
    explanation: 'The save was repeated with the same id, and nothing in {part} forbids two records with one id.',
    question: 'How could {part} refuse a record that it already has?',
    lesson: 'start/one-click',
  },
  'gap-between-steps': {
    cause: 'the step at {part} never happened',
    name: 'A gap between two steps',
    explanation: 'No transaction covers both steps. The work stopped after one, and nothing was left to finish it.',
    question: 'The work can stop between any two steps. Which half-done state is harmless, or who could finish it?',
    lesson: 'onward/transactions',
  },
  'refused-halfway': {
    cause: 'refused by {part} after earlier steps had been done',
    name: 'A refusal halfway',
    explanation: 'The request ended when {part} turned it down, and nothing undid the steps before.',
    question: 'Which steps come before the one that can refuse, and who would undo them?',
    lesson: 'onward/transactions',
  },
  'write-missing': {
    cause: '{part} no longer had a write that it had stored',
    name: 'A missing write',
    explanation: 'A machine of {part} stored the write, but the copy that counted later did not have it.',
    question: 'Which machines of {part} stored the write, and what happened to them afterwards?',
    lesson: 'pacelc/latency-or-consistency',
  },
  'only-copy': {
    cause: '{part} lost its only copy',
    name: 'A single copy',
    explanation: 'The record was on one disk, and went with it.',
    question: 'Where else could the record be when that disk is gone?',
    lesson: 'start/why-distribute',
  },
  'lost-in-failover': {
    cause: 'the new {primary} of {part} never got the write',
    name: 'Asynchronous replication',
    explanation:
      'The {primary} confirmed the write before another machine had it, and its successor went on without it.',
    question: 'Which machines have the record at the moment when {part} confirms it?',
    lesson: 'pacelc/latency-or-consistency',
  },
}
