// Runs a program with all five clients at once. Each read is sent twice at the same moment, once through a session and
// once without, so that both meet the same server.
import { FreshReadSession, type KubeList, type KubeObject } from '@freshread/client'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { type ApiRequest, CLIENTS, type Client, type ClientName, createClient } from './clients.ts'
import type { Condition, Program, Step } from './program.ts'
import { type Server, mockServer } from './servers.ts'

export interface ReadResult {
  /** `fresh`, `stale` or the error. */
  readonly outcome: string
  readonly ms: number
}

/** One read, with and without a session. */
export interface Pair {
  readonly client: ClientName
  readonly episode: number
  readonly condition: Condition
  readonly step: Step
  readonly pinTimeoutMs: number
  readonly plain: ReadResult
  readonly session: ReadResult
  readonly wasPinned: boolean
  /** The session has logged a warning that names `pinTimeoutMs`. */
  readonly hasWarned: boolean
  /** The read follows a minute of health, so the session should be using the cache again. */
  readonly isRecovered: boolean
}

type ConfigMap = KubeObject & { readonly data: { readonly value: string } }

const HEALTHY: Condition = { kind: 'healthy' }
const WRITE_AND_GET: Step = { writes: ['create'], pauseMs: 0, read: 0, limit: undefined, throttleSeconds: undefined }
/** Long enough for the longest lag to drain. */
const BETWEEN_EPISODES_MS = 6000
const MAX_PROBE_INTERVAL_MS = 60_000

/** One client's program, in a namespace of its own. */
class User {
  readonly #name: ClientName
  readonly #server: Server
  readonly #namespace: string
  readonly #session: FreshReadSession
  readonly #plain: Client
  readonly #withSession: Client
  /** The latest value of each object, oldest object first. */
  readonly #values = new Map<string, number>()
  #writes = 0
  #hasWarned = false

  constructor(name: ClientName, server: Server, { pinTimeoutMs, random }: Program, prefix: string) {
    const warn = (message: string): void => void (this.#hasWarned ||= message.includes('pinTimeoutMs'))
    this.#name = name
    this.#server = server
    this.#namespace = `${prefix}-${name.toLowerCase()}`
    this.#session = new FreshReadSession({ clock: server.clock, random: () => random, pinTimeoutMs, warn })
    this.#plain = createClient(name, server)
    this.#withSession = createClient(name, server, this.#session)
  }

  async setUp(): Promise<void> {
    const body = JSON.stringify({ metadata: { name: this.#namespace } })
    await this.#plain({ method: 'POST', path: '/api/v1/namespaces', body })
    await this.write(['create', 'create'])
  }

  async write(writes: Step['writes']): Promise<void> {
    for (const write of writes) {
      const value = ++this.#writes
      const name = write === 'create' ? `object-${value}` : [...this.#values.keys()].at(-1)!
      const body = JSON.stringify({ metadata: { name }, data: { value: String(value) } })
      const path = write === 'create' ? this.#path() : this.#path(name)
      try {
        await this.#withSession({ method: write === 'create' ? 'POST' : 'PUT', path, body })
        this.#values.set(name, value)
      } catch (error) {
        // With the 429 gate, Kubernetes 1.38 refuses an update for as long as its cache is stalled.
        if (write === 'create' || !/\b429\b|too large resource version/i.test(String(error))) throw error
      }
    }
  }

  async read({ read, limit }: Step): Promise<Pick<Pair, 'client' | 'plain' | 'session' | 'wasPinned' | 'hasWarned'>> {
    const names = read === 'list' ? [...this.#values.keys()] : [[...this.#values.keys()].at(-1 - read)!]
    const request: ApiRequest = { method: 'GET', path: this.#path(read === 'list' ? undefined : names[0]), limit }
    const { pinned } = this.#session.stats()
    const [plain, session] = await Promise.all([
      this.#measure(this.#plain(request), names),
      this.#measure(this.#withSession(request), names),
    ])
    const wasPinned = this.#session.stats().pinned > pinned
    return { client: this.#name, plain, session, wasPinned, hasWarned: this.#hasWarned }
  }

  async #measure(response: Promise<unknown>, names: readonly string[]): Promise<ReadResult> {
    const { clock } = this.#server
    const startedAt = clock.now()
    const outcome = await response.then(
      (body) => {
        const objects = (body as Partial<KubeList<ConfigMap>>).items ?? [body as ConfigMap]
        const values = new Map(objects.map(({ metadata, data }) => [metadata?.name, Number(data.value)]))
        return names.every((name) => values.get(name) === this.#values.get(name)) ? 'fresh' : 'stale'
      },
      (error: unknown) => (/\b404\b|not found/.test(String(error)) ? 'stale' : String(error)),
    )
    return { outcome, ms: clock.now() - startedAt }
  }

  #path(name?: string): string {
    return `/api/v1/namespaces/${this.#namespace}/configmaps${name ? `/${name}` : ''}`
  }
}

/** @param prefix makes the names of the namespaces unique on this server */
export async function play(program: Program, server: Server, prefix: string): Promise<Pair[]> {
  const { clock } = server
  const users = CLIENTS.map((name) => new User(name, server, program, prefix))
  const pairs: Pair[] = []
  const runStep = async (step: Step, context: Pick<Pair, 'episode' | 'condition' | 'isRecovered'>): Promise<void> => {
    const { throttleSeconds = 0 } = step
    await Promise.all(users.map((user) => user.write(step.writes)))
    await delay(clock, step.pauseMs)
    server.throttle(throttleSeconds)
    const [results] = await Promise.all([
      Promise.all(users.map((user) => user.read(step))),
      delay(clock, throttleSeconds * 1000),
    ])
    pairs.push(...results.map((result) => ({ ...result, ...context, step, pinTimeoutMs: program.pinTimeoutMs })))
  }

  await Promise.all(users.map((user) => user.setUp()))
  for (const [episode, { condition, steps, isRested }] of program.episodes.entries()) {
    await delay(clock, BETWEEN_EPISODES_MS)
    const end = await begin(server, condition)
    for (const step of steps) await runStep(step, { episode, condition, isRecovered: false })
    await end()
    if (!isRested) continue
    await delay(clock, MAX_PROBE_INTERVAL_MS + 1000)
    // The first of these reads may be a probe.
    for (const isRecovered of [false, true]) await runStep(WRITE_AND_GET, { episode, condition: HEALTHY, isRecovered })
  }
  return pairs
}

/** Returns a function that makes the server healthy again. */
async function begin(server: Server, condition: Condition): Promise<() => Promise<void>> {
  if (condition.kind === 'restart') await server.control('restart')
  if (condition.kind === 'lag') {
    await server.lag(condition.ms)
    return () => server.lag(0)
  }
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

export async function playOnMock(program: Program): Promise<Pair[]> {
  const server = mockServer(program.server)
  try {
    return await server.run(play(program, server, 'mock'))
  } finally {
    await server.close()
  }
}
