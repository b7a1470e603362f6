import type { KeyValue, KVEvent } from '../kv.ts'
import { StoredValue } from '../value.ts'
import type { ProtoEvent, ProtoKeyValue } from './proto.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder()

export function keyBytes(key: string): Uint8Array {
  return encoder.encode(key)
}

/**
 * Returns etcd's `range_end` for all keys that start with `prefix`. It is the prefix with its last byte incremented,
 * after any trailing 0xff bytes are dropped.
 */
export function prefixEndBytes(prefix: string): Uint8Array {
  const bytes = encoder.encode(prefix)
  for (let last = bytes.length - 1; last >= 0; last--) {
    if (bytes[last] === 0xff) continue
    bytes[last]!++
    return bytes.slice(0, last + 1)
  }
  // A range end of `\0` means that there is no upper bound.
  return Uint8Array.of(0)
}

export function toKeyValue(kv: ProtoKeyValue): KeyValue {
  return {
    key: decoder.decode(kv.key),
    value: kv.value.length === 0 ? StoredValue.empty : StoredValue.fromBytes(kv.value),
    createRevision: revisionOf(kv.create_revision),
    modRevision: revisionOf(kv.mod_revision),
    version: kv.version,
    lease: kv.lease,
  }
}

export function toEvent(event: ProtoEvent): KVEvent {
  return {
    type: event.type === 'PUT' ? 'put' : 'delete',
    kv: toKeyValue(event.kv),
    previous: event.prev_kv === null ? undefined : toKeyValue(event.prev_kv),
  }
}

/** Returns the revision unchanged. Throws if it is too large for a JavaScript `number` to hold exactly. */
export function revisionOf(revision: number): number {
  if (!Number.isSafeInteger(revision)) throw new RangeError(`etcd's revision ${revision} is not a safe integer`)
  return revision
}
