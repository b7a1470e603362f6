// Adjusts the released tests that expect a wrong result, a failure that is now a success, or an exact set of counters.
import { type ExpectedDifference, since } from './difference.ts'

const AFTER_RECONNECT = 'await clock.step(5000)\n    expect(names(informer.store.list())).toEqual('

export const changedResults: readonly ExpectedDifference[] = [
  ...since(['d513c27', 'v0.7.0'], 'src/session/session.test.ts', 'new counter', 'The event `end` has a counter.', [
    'stats()).toEqual({\n      sent: 4,',
    'stats()).toEqual({\n      end: 2,\n      sent: 4,',
  ]),
  ...since(
    ['51fb0dd', 'v0.7.0'],
    'src/controller/finalizers.test.ts',
    'corrected result',
    'removeFinalizer reads an object that has no version.',
    [`.rejects.toThrow(\n    '"a" has no resourceVersion',\n  )`, '.resolves.toBeUndefined()'],
  ),
  ...since(
    ['v0.7.0', 'v0.7.0'],
    'src/cache/other-servers.test.ts',
    'corrected result',
    "A store kept objects that its server's newest list lacked.",
    ["'has always been empty', [], ['a']", "'has always been empty', [], []"],
    [`${AFTER_RECONNECT}['a', 'b'])`, `${AFTER_RECONNECT}['a'])`],
    [`${AFTER_RECONNECT}['a', 'b', 'c'])`, `${AFTER_RECONNECT}['a', 'b'])`],
  ),
]
