// Without `orderWrites`, a later write can succeed while an earlier one waits for its retry, which then undoes it. Both
// calls succeed, so nothing else would show that. This file only warns, and changes no request.
import { LruMap } from '../../../lib/lru-map.ts'
import { isBytes, textOfBytes } from '../../../lib/platform.ts'
import { warnOnce } from '../../../lib/warnings.ts'
import type { Answered } from '../../exchange.ts'
import { metadataOf } from '../../observe-stream.ts'
import type { Call } from '../call.ts'
import { storesNothing } from './dry-run.ts'
import { nameIn } from './ordered-write.ts'
import { mustNotQueue } from './queueing.ts'

const MAX_OBJECTS = 1000
/** Matches a precondition in JSON, YAML or a JSON patch. The server then refuses a late write. */
const HAS_PRECONDITION = /preconditions|resourceVersion(?!": ?(""|null))/

type Write = Call<Answered> & { readonly sequence: number }

export class OvertakenWrites {
  /** The sequence number of the latest call that has succeeded, by object and subresource. */
  readonly #latest = new LruMap<number>(MAX_OBJECTS)

  /** Records a successful write. A create's name is in its `result`. */
  record(write: Write, result: unknown): void {
    const key = keyOf(write, write.request.name || metadataOf(result)?.name)
    if (key) this.#latest.set(key, Math.max(write.sequence, this.#latest.get(key) ?? 0))
  }

  /** Call this before a retry. A create fails if the object exists, but an idempotent one can undo a delete. */
  async warnIfOvertaken(write: Write): Promise<void> {
    const { address, exchange, request, sequence, session, settings } = write
    const name = request.name || (settings.idempotent && nameIn(exchange.body))
    const key = keyOf(write, name)
    if (!key || sequence > (this.#latest.get(key) ?? 0)) return
    const body = (await exchange.loadBody?.()) ?? exchange.body
    if (HAS_PRECONDITION.test(isBytes(body) ? textOfBytes(body) : String(body))) return
    const object = [address.resource, address.namespace, name].filter(Boolean).join('/')
    const message = `FreshRead: a retry may undo a later write to ${object}. Give the session defaults: '2027-01', or accept this with orderWrites: false`
    warnOnce(session, 'order', message, 'order')
  }
}

/** Returns `undefined` if the program has made its choice, or if `orderWrites` would not apply to the write. */
function keyOf(write: Write, name: unknown): string | undefined {
  const { address, request, settings } = write
  if (!name || settings.orderWrites !== undefined || write.isApplicationRoute) return undefined
  if (mustNotQueue(request) || storesNothing(write)) return undefined
  return JSON.stringify([{ ...address, name }, request.subresource])
}
