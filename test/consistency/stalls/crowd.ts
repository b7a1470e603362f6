// Many users of one session each list their own write during one stall. The other programs send one read at a time, so
// they cannot show that one read's failure sends the others to etcd.
import { FreshReadSession, type KubeList, type KubeObject } from '@freshread/client'
import fc from 'fast-check'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { CLIENTS } from '../wiring/senders.ts'
import { createClient } from './clients.ts'
import { type Limit, type Program, sessionOptionsOf } from './program.ts'
import type { Server } from './servers.ts'

const USERS = 20
const STALL_MS = 8000
const PATH = '/api/v1/namespaces/default/configmaps'
const ABORT: Limit = { kind: 'abort()', ms: 3500 }
const LONG_SIGNAL: Limit = { kind: 'AbortSignal.timeout', ms: 30_000 }

/** Returns the violations. */
export async function playCrowd(program: Program, server: Server, seed: number): Promise<string[]> {
  const { clock, network } = server
  const waits = program.fallback === 'wait'
  const session = new FreshReadSession({ ...sessionOptionsOf(program), clock, warn() {} })
  // By default, a read waits only if it has no signal, and starts before the first 504 opens the breaker.
  const user = fc.record({
    client: fc.constantFrom(...CLIENTS),
    startMs: fc.nat(waits ? STALL_MS + 3000 : 2000),
    limit: waits ? fc.constantFrom(undefined, undefined, ABORT, LONG_SIGNAL) : fc.constant(undefined),
  })
  // By default, a list is consistent while another list's body downloads, which happens only after the stall.
  const defaultMs = program.pinTimeoutMs === Infinity ? STALL_MS : 0
  const pinnedUntilMs = waits ? Infinity : defaultMs

  network.begin({ writes: [], pauseMs: 0, read: 'cached list', limit: undefined, fault: undefined, replica: 0 })
  await server.control('freeze')
  const thawed = delay(clock, STALL_MS).then(() => server.control('thaw'))
  const users = fc.sample(user, { seed, numRuns: USERS, unbiased: true })
  const violations = users.map(async ({ client, startMs, limit }, index) => {
    const name = `crowd-${seed}-${index}`
    const send = createClient(client, server, name, session)
    await delay(clock, startMs)
    await send({ method: 'POST', path: PATH, body: JSON.stringify({ metadata: { name } }) })
    const listing = send({ method: 'GET', path: `${PATH}?resourceVersion=0`, limit }) as Promise<KubeList<KubeObject>>
    const list = await listing.catch(() => undefined)
    const broken = {
      'an overlapping read failed': !list && limit !== ABORT,
      'an overlapping read was stale': list?.items.every(({ metadata }) => metadata?.name !== name),
      'an overlapping read left the cache': network
        .exchangesOf(name)
        .some(({ version, sentMs }) => version !== 'pin' && sentMs < pinnedUntilMs),
    }
    return Object.entries(broken).flatMap(([rule, isBroken]) => (isBroken ? `${rule}: ${client} at ${startMs} ms` : []))
  })
  const [found] = await Promise.all([Promise.all(violations), thawed])
  return found.flat()
}
