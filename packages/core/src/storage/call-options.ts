// Checks the options of the methods of `Storage` and `KV`, for each implementation.
import { checkOptionNames, type OptionNames } from '../apimachinery/options.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { KV, KVWatchOptions, RangeOptions, TxnRequest } from './kv.ts'
import type {
  CallOptions,
  DeleteOptions,
  GetOptions,
  GuaranteedUpdateOptions,
  ListOptions,
  Preconditions,
  Storage,
  WatchOptions,
} from './storage.ts'

const call: OptionNames<CallOptions> = { signal: true, trace: true, skipCacheWait: true }
const list: OptionNames<ListOptions> = {
  ...call,
  resourceVersion: true,
  resourceVersionMatch: true,
  predicate: true,
  recursive: true,
}
const write = { ...call, readCurrent: true, preconditions: true, cachedExistingObject: true } as const
const preconditions: OptionNames<Preconditions> = { uid: true, resourceVersion: true }

interface Calls {
  'storage.create': NonNullable<Parameters<Storage['create']>[2]>
  'storage.get': GetOptions
  'storage.getList': ListOptions
  'storage.watch': WatchOptions
  'storage.delete': DeleteOptions<KubeObject>
  'storage.guaranteedUpdate': GuaranteedUpdateOptions<KubeObject>
  'storage.currentResourceVersion': CallOptions
  'storage.stats': CallOptions
  'kv.get': NonNullable<Parameters<KV['get']>[1]>
  'kv.range': RangeOptions
  'kv.txn': TxnRequest
  'kv.watch': KVWatchOptions
}

const names: { readonly [Method in keyof Calls]: OptionNames<Calls[Method]> } = {
  'storage.create': { ...call, ttlSeconds: true },
  'storage.get': { ...call, resourceVersion: true, ignoreNotFound: true },
  'storage.getList': list,
  'storage.watch': {
    ...list,
    sendInitialEvents: true,
    progressNotify: true,
    deadline: true,
    namespace: true,
    name: true,
  },
  'storage.delete': { ...write, validateDeletion: true },
  'storage.guaranteedUpdate': { ...write, ignoreNotFound: true, tryUpdate: true },
  'storage.currentResourceVersion': call,
  'storage.stats': call,
  'kv.get': { revision: true, signal: true },
  'kv.range': { start: true, end: true, revision: true, limit: true, countOnly: true, signal: true },
  'kv.txn': { key: true, expectedRevision: true, put: true, lease: true, signal: true },
  'kv.watch': { key: true, prefix: true, startRevision: true, previous: true, progressNotify: true, onResponse: true },
}

/** Throws a TypeError for an unknown option, or an unknown precondition. */
export function checkCallOptions(method: keyof Calls, options: object | undefined): void {
  checkOptionNames(method, options, names[method])
  const given = (options as { readonly preconditions?: object } | undefined)?.preconditions
  if (given) checkOptionNames(`${method}: preconditions`, given, preconditions)
}
