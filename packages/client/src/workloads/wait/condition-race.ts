// Detects a program that waits for a Job's `Complete` and `Failed` conditions at once, as with `Promise.race`. One of
// the two waits can never succeed, which is intended and must not cause a warning.
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { onAbort } from '../../lib/signal.ts'

interface Racer {
  readonly key: string
  readonly type: string
  /** The condition types that concurrent waits on the same object have waited for. */
  readonly rivals: Set<string>
}

const racersBySession = new WeakMap<object, Set<Racer>>()

/** Registers a wait until `ended` aborts. Returns a live set of the condition types of other waits for the object. */
export function joinRace(
  { client, apiVersion, name: plural, namespace }: ResourceClient,
  name: string,
  type: string,
  ended: AbortSignal,
): ReadonlySet<string> {
  const racers = racersBySession.getOrInsertComputed(client.session, () => new Set())
  const racer: Racer = { key: [client.server, apiVersion, plural, namespace, name].join(' '), type, rivals: new Set() }
  for (const other of racers) {
    if (other.key !== racer.key) continue
    other.rivals.add(type)
    racer.rivals.add(other.type)
  }
  racers.add(racer)
  onAbort(ended, () => racers.delete(racer))
  return racer.rivals
}
