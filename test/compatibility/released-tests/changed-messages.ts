// Adjusts the released tests that expect the earlier text of a message.
import { type ExpectedDifference, since } from './difference.ts'

const SECRET_RESULT = "The error printed a callback's result, which can be a Secret's data."

export const changedMessages: readonly ExpectedDifference[] = [
  ...since(['v0.7.0', 'v0.7.0'], 'src/session/pin/polls.test.ts', 'message wording', 'The warning has better advice.', [
    'view.*pinTimeoutMs: Infinity',
    'fallback.*view',
  ]),
  ...since(['cf41204', 'v0.6.0'], 'src/controller/[sources/]source-failures.test.ts', 'security fix', SECRET_RESULT, [
    `'"a/b"'`,
    "'a string'",
  ]),
  ...since(['cf41204', 'v0.6.0'], 'src/cache/[store/]indexes.test.ts', 'security fix', SECRET_RESULT, [
    'strings, got 7',
    'strings, got a number',
  ]),
  ...since(
    ['v0.1.0', 'v0.6.0'],
    'src/extension/webhooks/admission.test.ts',
    'security fix',
    SECRET_RESULT,
    ['got "too long"', 'got a string'],
    ['item 0 is "too long"', 'item 0 is a string'],
  ),
  ...since(['v0.6.0', 'v0.6.0'], 'src/workloads/wait/ready-goal.test.ts', 'security fix', SECRET_RESULT, [
    `['True', '"True"']`,
    "['True', 'a string']",
  ]),
]
