/**
 * Stores objects in a real etcd. This entry point requires Node.
 *
 * Use an {@link EtcdKV} in place of a `MemoryKV`.
 *
 * @see [The package's README](../README.md)
 *
 * @module
 */

export type { EtcdUser } from './storage/etcd/auth-token.ts'
export type { EtcdTlsOptions } from './storage/etcd/endpoints.ts'
export { EtcdKV, type EtcdKVOptions } from './storage/etcd/etcd-kv.ts'
