// Adjusts the released tests that expect a wrong result.
import { type ExpectedDifference, since } from './difference.ts'

const AFTER_RECONNECT = 'await clock.step(5000)\n    expect(names(informer.store.list())).toEqual('

export const changedResults: readonly ExpectedDifference[] = [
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
