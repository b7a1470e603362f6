import { FreshReadSession } from '@freshread/client'
import { defaultEmulatedVersion, FeatureGates, MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer, type KubeServer } from '@freshread/mock-server'
import { StorageHistory } from '../history/storage-history.ts'
import { withFixedRandom } from './fixed-random.ts'
import { clientOf } from './clients.ts'
import { connect } from './connection.ts'
import { BASE, Network } from './network.ts'
import { User } from './user.ts'
import { type Guarantee, PIN_WINDOW_MS } from './guarantees.ts'
import { get, list } from './reads.ts'
import { type Actor, KINDS, type Script, type Step } from './script.ts'
import { RunLog } from './run-log.ts'
import { watch } from './watches.ts'
import { without } from './without.ts'
import { write } from './writes.ts'

const isRead = (key: string): boolean => Object.keys(KINDS).some((resource) => key.startsWith(`/registry/${resource}/`))

/** Each request is aborted after this time. */
const REQUEST_TIMEOUT_MS = 60_000

/**
 * Runs a script and checks every response. The same script always produces the same log. `lacking` deliberately breaks
 * that guarantee in the sessions, to test the checker.
 */
export function play(script: Script, lacking?: Guarantee): Promise<RunLog> {
  return withFixedRandom(async () => {
    await using stage = new Stage(script, lacking)
    await stage.play()
    return stage.log
  })
}

/** The replicas, storage and simulated users of one run. */
class Stage implements AsyncDisposable {
  readonly log: RunLog
  readonly #script: Script
  readonly #hasWatchList: boolean
  readonly #clock = new FakeClock()
  readonly #storage = new MemoryKV({ clock: this.#clock })
  readonly #servers: readonly KubeServer[]
  readonly #network: Network
  readonly #users: readonly User[]
  /** The steps in flight, by the controller that aborts each. */
  readonly #inFlight = new Map<AbortController, Step>()
  #backup: ReturnType<MemoryKV['snapshot']> | undefined
  #writes = 0

  constructor(script: Script, lacking: Guarantee | undefined) {
    this.#script = script
    this.log = new RunLog(this.#clock)
    const { emulatedVersion = defaultEmulatedVersion, skipFallback, options } = script
    this.log.append(
      `Kubernetes ${emulatedVersion}, 429 gate ${skipFallback ? 'on' : 'off'}, options: ${JSON.stringify(options)}`,
    )
    if (script.maxObjects !== undefined) this.log.append(`maxObjects: ${script.maxObjects}`)
    this.#hasWatchList = new FeatureGates({ emulatedVersion }).enabled('WatchList')
    const featureGates = skipFallback ? { ConsistentListFromCacheSkipTimeoutFallback: true } : {}
    this.#servers = Array.from({ length: script.replicas }, () =>
      createKubeServer({
        clock: this.#clock,
        storage: connect(this.#storage, isRead),
        emulatedVersion,
        featureGates,
        journalLimit: 1,
      }),
    )
    const history = new StorageHistory()
    history.follow(this.#storage)
    this.#network = new Network(this.#clock, this.#storage, this.#servers, history, this.log)
    this.#users = script.actors.map((actor, i) => this.#user(actor, i, lacking))
  }

  #user({ client: name, plainReads }: Actor, i: number, lacking: Guarantee | undefined): User {
    const endpoint = { baseURL: BASE, clock: this.#clock, fetch: this.#network.fetch }
    if (plainReads === undefined)
      return new User('someone', undefined, clientOf(name, endpoint), this.#network, this.log)
    const { options, maxObjects } = this.#script
    const session = new FreshReadSession({
      // Reads through a custom transport are not shared by default, unlike those through the usual one.
      share: true,
      ...options,
      ...(maxObjects !== undefined && { maxObjects }),
      ...(plainReads !== 'keep' && {
        plainReads,
        pinWindowMs: lacking === 'bounded staleness' ? Infinity : PIN_WINDOW_MS,
      }),
      clock: this.#clock,
      random: () => 0.5,
      warn: () => {},
    })
    session.on('rewind', () => this.log.append(`  session ${'ABC'[i]} notices a restored backup`))
    const client = clientOf(name, { ...endpoint, session })
    return new User(
      `session ${'ABC'[i]}`,
      plainReads,
      lacking ? without(lacking, session, client) : client,
      this.#network,
      this.log,
    )
  }

  async play(): Promise<void> {
    for (const server of this.#servers) await server.ready()
    for (const step of this.#script.steps) await this.#step(step)
    // Advance the clock until every request has finished or timed out.
    for (let ms = 0; this.#inFlight.size > 0 && ms <= 2 * REQUEST_TIMEOUT_MS; ms += 1000) await this.#clock.step(1000)
    if (this.#inFlight.size > 0) throw new Error(`nobody ended ${JSON.stringify([...this.#inFlight.values()])}`)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const server of this.#servers) await server.close()
    await this.#storage.close()
  }

  async #step(step: Step): Promise<void> {
    const { log } = this
    switch (step.do) {
      case 'get':
      case 'list':
      case 'write':
      case 'watch':
        return this.#ask(step)
      case 'abort':
        for (const [controller, asked] of this.#inFlight) {
          if ('who' in asked && this.#userOf(asked) === this.#userOf(step)) controller.abort()
        }
        return
      case 'next request':
        this.#network.deliveries.push(step.delivery)
        return
      case 'wait':
        return this.#clock.step(step.ms)
      case 'compact':
        log.append('the storage is compacted')
        return this.#servers[0]!.control.compact()
      case 'back up':
        this.#backup = this.#storage.snapshot()
        return
      case 'restore':
        if (this.#backup === undefined) return
        log.counts.faults++
        log.append(`the storage is restored to ${this.#backup.revision}`)
        await this.#network.restore(this.#storage, this.#servers, this.#backup)
        for (const user of this.#users) user.forget()
        return
      default:
        return this.#disturb(step)
    }
  }

  async #disturb(step: Extract<Step, { replica: number }>): Promise<void> {
    const i = step.replica % this.#servers.length
    const { control } = this.#servers[i]!
    this.log.counts.faults++
    this.log.append(`replica ${i + 1}: ${Object.values({ ...step, replica: '' }).join(' ')}`)
    switch (step.do) {
      case 'restart':
        return control.restart()
      case 'drop watches':
        return control.dropWatches()
      case 'lag':
        return control.lag(step.ms, { resource: step.resource })
      default:
        return control[step.do]({ resource: step.resource })
    }
  }

  #userOf({ who }: { readonly who: number }): User {
    return this.#users[who % this.#users.length]!
  }

  async #ask(step: Extract<Step, { target: unknown }>): Promise<void> {
    const controller = new AbortController()
    const timer = this.#clock.setTimeout(() => controller.abort(), REQUEST_TIMEOUT_MS)
    this.#inFlight.set(controller, step)
    void this.#send(this.#userOf(step), step, controller.signal).finally(() => {
      this.#clock.clearTimeout(timer)
      this.#inFlight.delete(controller)
    })
    if (step.do === 'watch' || !step.awaited) return
    // Let the request finish before the next step, unless it has to wait for the clock.
    for (let turn = 0; turn < 30 && this.#inFlight.has(controller); turn++) {
      await new Promise((resolve) => setImmediate(resolve))
    }
  }

  #send(user: User, step: Extract<Step, { target: unknown }>, signal: AbortSignal): Promise<void> {
    switch (step.do) {
      case 'get':
        return get(user, step, signal)
      case 'list':
        return list(user, step, signal)
      case 'watch':
        return watch(user, step, signal, this.#hasWatchList)
      case 'write':
        return write(user, step, signal, this.#network, ++this.#writes)
    }
  }
}
