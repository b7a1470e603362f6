/**
 * Contract tests for your own key-value store or storage.
 *
 * Call {@link describeKV} or {@link describeStorage} in a vitest file.
 *
 * @see [The package's README](../README.md)
 *
 * @module
 */

export { describeKV, type KVUnderTest } from './storage/contract/kv-contract.ts'
export { describeStorage, type StorageUnderTest } from './storage/contract/storage-contract.ts'
