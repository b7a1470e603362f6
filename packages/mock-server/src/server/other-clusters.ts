// Simulated clusters hold no election, so two on one storage fight over its pods. They may run in different processes, so
// they find each other through the storage. A message is a key that is deleted as soon as it is written. No marker stays
// behind, so a killed server causes no false warning.
import { type KV, MemoryKV, StoredValue } from '@freshread/core'
import { messageOf, onAbort } from '@freshread/core/apiserver'
import { newUid } from '../apiserver/resources/system-fields.ts'
import { printWarning } from '../lib/terminal.ts'

const PREFIX = '/freshread/clusters/'
const REPLY = '/reply'

const WARNING =
  'FreshRead cluster: another replica already simulates a cluster on this storage, so both will run and rewrite every pod. ' +
  'Give the option cluster (or --cluster, or the kind preset) to only one replica'

/** An in-memory storage has a separate channel, so that its resource versions stay repeatable. */
const channels = new WeakMap<KV, KV>()

/** Warns if another server simulates a cluster on `storage`, and replies to later servers until `closed` aborts. */
export async function checkForOtherClusters(storage: KV, closed: AbortSignal): Promise<void> {
  if (storage instanceof MemoryKV && !channels.has(storage)) channels.set(storage, new MemoryKV())
  const kv = channels.get(storage) ?? storage
  const ownKey = PREFIX + newUid()
  let hasWarned = false
  const onFailure = (error: unknown): void => {
    if (!closed.aborted)
      printWarning(`FreshRead cluster: cannot check for a second simulated cluster: ${messageOf(error)}`)
  }
  const onMessage = (key: string): void => {
    if (key !== ownKey && !key.endsWith(REPLY)) send(kv, key + REPLY).catch(onFailure)
    if (key !== ownKey + REPLY || hasWarned) return
    hasWarned = true
    printWarning(WARNING)
  }
  try {
    // Watch from this message's revision. Of two servers that start together, the earlier one then sees the later one.
    const watch = kv.watch({
      key: PREFIX,
      prefix: true,
      startRevision: await send(kv, ownKey),
      onResponse(response) {
        if (response.type !== 'events') return
        for (const event of response.events) if (event.type === 'put') queueMicrotask(() => onMessage(event.kv.key))
      },
    })
    if (closed.aborted) watch.cancel()
    else onAbort(closed, () => watch.cancel())
  } catch (error) {
    onFailure(error)
  }
}

/** Returns the message's revision. */
async function send(kv: KV, key: string): Promise<number> {
  const { succeeded, revision } = await kv.txn({ key, expectedRevision: 0, put: StoredValue.fromText('{}') })
  if (succeeded) await kv.txn({ key, expectedRevision: revision, put: undefined })
  return revision
}
