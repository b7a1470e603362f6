import type { KV, StoredValue } from '@freshread/core'

const PAGE_SIZE = 500
const OPEN_BRACE = 0x7b
const CLOSE_BRACE = 0x7d

const REMEDIES = {
  start: 'Give FreshRead an etcd of its own. To write to this one anyway, pass --allow-foreign-writes.',
  reset: 'To erase everything under /registry/ anyway, pass --allow-foreign-reset (option allowForeignReset).',
}

/** Throws if the storage holds anything that FreshRead did not write, and that `action` could damage. */
export async function assertNoForeignData(kv: KV, action: 'start' | 'reset'): Promise<void> {
  for (let start = '/registry/'; ;) {
    const { kvs, more } = await kv.range({ start, end: '/registry0', limit: PAGE_SIZE })
    const foreign = kvs.find(({ value }) => isForeign(value))
    if (foreign !== undefined) {
      throw new Error(
        `Refusing to ${action}: ${foreign.key} was written by another server, probably a real kube-apiserver. ${REMEDIES[action]}`,
      )
    }
    if (!more) return
    start = `${kvs.at(-1)!.key}\0`
  }
}

/**
 * Whether a real kube-apiserver wrote this value. The encoding shows it: every FreshRead release stores bare JSON,
 * whereas kube-apiserver stores protobuf, CBOR, ciphertext, or JSON followed by a newline.
 */
function isForeign({ raw }: StoredValue): boolean {
  return raw !== undefined && (raw[0] !== OPEN_BRACE || raw.at(-1) !== CLOSE_BRACE)
}
