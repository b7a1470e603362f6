// Runs a program with all five HTTP clients at once. Each read is sent three times simultaneously, so that all see the
// same server state: without a session, with a session that never pins, and with an ordinary session. Under a steady
// lag, a hand-written retry loop sends it too, and so does a session whose caller supplies that loop's version.
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { CLIENTS } from '../wiring/senders.ts'
import { createClient } from './clients.ts'
import type { Condition, Program, Step } from './program.ts'
import { type Server, mockServer } from './servers.ts'
import { type Results, User } from './user.ts'

/** One read, with and without a session. */
export interface Pair extends Results {
  readonly program: Program
  readonly episode: number
  readonly condition: Condition
  readonly step: Step
  readonly hasIdleCaches: boolean
  /** The server has been healthy for a minute, so the session should read from the watch cache again. */
  readonly isRecovered: boolean
}

const HEALTHY: Condition = { kind: 'healthy' }
const WRITE_AND_GET: Step = { writes: ['create'], pauseMs: 0, read: 0, limit: undefined, fault: undefined, replica: 0 }
const POLL: Step = { ...WRITE_AND_GET, writes: [], pauseMs: 2000, read: 'cached list' }
const WRITE_AND_POLL: Step = { ...POLL, writes: ['update'] }
/** The pause between episodes, in which a lagging cache catches up. A 'steady lag' episode adds its own pause. */
const BETWEEN_EPISODES_MS = 6000
/** How long a session remembers that a pin was missed or rejected. */
const MEMORY_MS = 60_000
const OTHER_WRITER_INTERVAL_MS = 500

/** @param prefix makes the names of the namespaces unique on this server */
export async function play(program: Program, server: Server, prefix: string): Promise<Pair[]> {
  const { clock, hasIdleCaches } = server
  const users = CLIENTS.map((name) => new User(name, server, program, prefix))
  const pairs: Pair[] = []
  const runStep = async (step: Step, context: Pick<Pair, 'episode' | 'condition' | 'isRecovered'>): Promise<void> => {
    for (const user of users) user.beginRequest()
    await Promise.all(users.map((user) => user.write(step.writes, step.writeLimit)))
    if (step.hasForeignWrite) await Promise.all(users.map((user) => user.writeWithoutSession()))
    await delay(clock, step.pauseMs)
    if (step.hasForeignCreate) await Promise.all(users.map((user) => user.createWithoutSession()))
    server.network.begin(step)
    const results = await Promise.all(users.map((user) => user.read(step, context.condition)))
    pairs.push(...results.map((result) => ({ ...result, ...context, step, program, hasIdleCaches })))
  }

  await Promise.all(users.map((user) => user.setUp()))
  for (const [episode, { condition, steps, isRested }] of program.episodes.entries()) {
    await delay(clock, BETWEEN_EPISODES_MS)
    const end = await begin(server, condition)
    for (const step of steps) await runStep(step, { episode, condition, isRecovered: false })
    await end()
    if (!isRested) continue
    await delay(clock, MEMORY_MS + 1000)
    // Without `plainReads`, test with a list at resourceVersion=0, because plain GETs are never pinned.
    const pinned = program.options.plainReads ? WRITE_AND_GET : WRITE_AND_POLL
    const step = [pinned, WRITE_AND_POLL, hasIdleCaches ? pinned : POLL][episode % 3]!
    // The first list may be consistent, because the session does not know the version of a list whose body was never read.
    const expectations = step.read === 'cached list' ? [false, true] : [true]
    for (const isRecovered of expectations) await runStep(step, { episode, condition: HEALTHY, isRecovered })
  }
  return pairs
}

/** Applies a condition to the server, and returns a function that makes the server healthy again. */
async function begin(server: Server, condition: Condition): Promise<() => Promise<void>> {
  if (condition.kind === 'restart') await server.control('restart')
  if (condition.kind === 'lag') {
    await server.lag(condition.ms)
    return () => server.lag(0)
  }
  if (condition.kind === 'steady lag') return beginSteadyLag(server, condition.ms)
  if (condition.kind !== 'frozen') return async () => {}
  await server.control('freeze')
  const ended = new AbortController()
  const thaw = (): Promise<void> => server.control('thaw')
  const thawed = delay(server.clock, condition.ms, ended.signal).then(thaw, thaw)
  return () => {
    ended.abort()
    return thawed
  }
}

async function beginSteadyLag(server: Server, ms: number): Promise<() => Promise<void>> {
  const client = createClient('fetch', server, 'other writer')
  const body = JSON.stringify({ metadata: { generateName: 'other-' } })
  const ended = new AbortController()
  const keepWriting = async (): Promise<void> => {
    while (!ended.signal.aborted) {
      await client({ method: 'POST', path: '/api/v1/namespaces/default/secrets', body })
      await delay(server.clock, OTHER_WRITER_INTERVAL_MS)
    }
  }
  await server.lag(ms)
  const writing = keepWriting()
  return async () => {
    ended.abort()
    await writing
    await server.lag(0)
    await delay(server.clock, ms)
  }
}

export async function playOnMock(program: Program): Promise<Pair[]> {
  const server = mockServer(program)
  try {
    return await server.run(play(program, server, 'mock'))
  } finally {
    await server.close()
  }
}
