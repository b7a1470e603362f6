/**
 * Controls time and cache lag in tests.
 *
 * Step a {@link FakeClock} instead of sleeping. Wrap a key-value store in a {@link LaggedKV} to delay or freeze its
 * watches.
 *
 * @see [The package's README](../README.md)
 *
 * @module
 */

export { FakeClock } from './testing/fake-clock.ts'
export { LaggedKV, type Lag } from './testing/lagged-kv.ts'
