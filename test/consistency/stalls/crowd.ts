// Many users of one session each list their own write during one stall. The other programs send one read at a time, so
// they cannot show that one read's failure sends the others to etcd.
import { FreshReadSession, type KubeList, type KubeObject } from '@freshread/client'
import * as fc from 'fast-check'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { sample } from '../../support/sample.ts'
import { CLIENTS, type ClientName } from '../wiring/senders.ts'
import { createClient } from './clients.ts'
import { BLOCK_TIMEOUT_MS, type Exchange } from './network.ts'
import { type Limit, type Program, type Step, sessionOptionsOf } from './program.ts'
import type { Server } from './servers.ts'

const USERS = 20
const STALL_MS = 8000
const MAX_STALL_MS = 19_000
/** How many of the late lists may wait at the server at once. */
const MAX_WAITING = 2
const CACHED_LIST: Step = {
  writes: [],
  pauseMs: 0,
  read: 'cached list',
  limit: undefined,
  fault: undefined,
  replica: 0,
}
const PATH = '/api/v1/namespaces/default/configmaps'
const ABORT: Limit = { kind: 'abort()', ms: 3500 }
const LONG_SIGNAL: Limit = { kind: 'AbortSignal.timeout', ms: 30_000 }

/** Returns the violations. */
export async function playCrowd(program: Program, server: Server, seed: number): Promise<string[]> {
  const { clock, network } = server
  const session = new FreshReadSession({ ...sessionOptionsOf(program), clock, warn() {} })
  const user = fc.record({
    client: fc.constantFrom(...CLIENTS),
    startMs: fc.nat(STALL_MS + 3000),
    limit: fc.constantFrom(undefined, undefined, ABORT, LONG_SIGNAL),
  })
  const mayUnpin = program.options.fallback === 'unpin'

  network.begin(CACHED_LIST)
  await server.control('freeze')
  const thawed = delay(clock, STALL_MS).then(() => server.control('thaw'))
  const users = sample(user, { seed, numRuns: USERS, unbiased: true })
  const violations = users.map(async ({ client, startMs, limit }, index) => {
    await delay(clock, startMs)
    const broken = await listOwnWrite({ client, limit, mayUnpin }, `crowd-${seed}-${index}`, server, session)
    return broken.map((rule) => `${rule}: ${client} at ${startMs} ms`)
  })
  const [found] = await Promise.all([Promise.all(violations), thawed])
  return found.flat()
}

/**
 * Lists start through every client after the crowd's first 504. They must wait in the client,
 * because each would hold up to ten seats at the server. Returns the violations.
 */
export async function playLateCrowd(program: Program, server: Server, seed: number): Promise<string[]> {
  if (program.options.fallback === 'unpin') return []
  const { clock, network } = server
  const session = new FreshReadSession({ ...sessionOptionsOf(program), clock, warn() {} })
  const stallMs = sample(fc.integer({ min: STALL_MS, max: MAX_STALL_MS }), { seed, numRuns: 1, unbiased: true })[0]!
  const missed = new Promise((resolve) => session.on('response', ({ status }) => status === 504 && resolve(status)))
  const user = fc.record({
    afterMs: fc.nat(stallMs - BLOCK_TIMEOUT_MS),
    limit: fc.constantFrom(undefined, undefined, undefined, ABORT, LONG_SIGNAL),
  })

  network.begin(CACHED_LIST)
  await server.control('freeze')
  const thawed = delay(clock, stallMs).then(() => server.control('thaw'))
  const first = listOwnWrite({ client: 'fetch', limit: undefined }, `first-${seed}`, server, session)
  const users = sample(user, { seed, numRuns: USERS, unbiased: true })
  const names = users.map((_, index) => `late-${seed}-${index}`)
  const violations = users.map(async ({ afterMs, limit }, index) => {
    const client = CLIENTS[index % CLIENTS.length]!
    await Promise.race([missed, thawed])
    await delay(clock, afterMs)
    const broken = await listOwnWrite({ client, limit }, names[index]!, server, session)
    return broken.map((rule) => `${rule}: ${client}, ${afterMs} ms after the first 504`)
  })
  const [found] = await Promise.all([Promise.all([first, ...violations]), thawed])
  const sent = names.flatMap((name) => network.exchangesOf(name)).filter(({ sentMs }) => sentMs < stallMs)
  const isWaitingAt = (ms: number, { sentMs, endedMs = Infinity }: Exchange): boolean => sentMs <= ms && ms < endedMs
  const most = Math.max(...sent.map(({ sentMs }) => sent.filter((each) => isWaitingAt(sentMs, each)).length))
  return [...found.flat(), ...(most > MAX_WAITING ? [`${most} lists waited at the server at once`] : [])]
}

/** Creates an object and lists it. Returns the rules that the list broke. */
async function listOwnWrite(
  { client, limit, mayUnpin = false }: { client: ClientName; limit: Limit | undefined; mayUnpin?: boolean },
  name: string,
  server: Server,
  session: FreshReadSession,
): Promise<string[]> {
  const send = createClient(client, server, name, session)
  await send({ method: 'POST', path: PATH, body: JSON.stringify({ metadata: { name } }) })
  const listing = send({ method: 'GET', path: `${PATH}?resourceVersion=0`, limit }) as Promise<KubeList<KubeObject>>
  const list = await listing.catch(() => undefined)
  const broken = {
    'an overlapping read failed': !list && limit !== ABORT,
    'an overlapping read was stale': list?.items.every(({ metadata }) => metadata?.name !== name),
    'an overlapping read left the cache':
      !mayUnpin && server.network.exchangesOf(name).some(({ version }) => version !== 'pin'),
  }
  return Object.entries(broken).flatMap(([rule, isBroken]) => (isBroken ? rule : []))
}
