import { FreshReadSession } from '@freshread/client'
import { defaultEmulatedVersion, FeatureGates, MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer, type KubeServer } from '@freshread/mock-server'
import { StorageHistory } from '../history/storage-history.ts'
import { withoutChance } from './chance.ts'
import { clientOf } from './clients.ts'
import { connect } from './connection.ts'
import { BASE, Network } from './network.ts'
import { Person } from './person.ts'
import { type Guarantee, PIN_WINDOW_MS } from './promise.ts'
import { get, list } from './reads.ts'
import { type Actor, KINDS, type Script, type Step } from './script.ts'
import { Story } from './story.ts'
import { watch } from './watches.ts'
import { without } from './without.ts'
import { write } from './writes.ts'

const isRead = (key: string): boolean => Object.keys(KINDS).some((resource) => key.startsWith(`/registry/${resource}/`))

/** Each request is aborted after this time. */
const PATIENCE_MS = 60_000

/**
 * Runs a script and checks every response. The same script always produces the same log. `lacking` deliberately breaks
 * that guarantee in the sessions, to test the checker.
 */
export function play(script: Script, lacking?: Guarantee): Promise<Story> {
  return withoutChance(async () => {
    await using stage = new Stage(script, lacking)
    await stage.play()
    return stage.story
  })
}

/** The replicas, storage and simulated users of one run. */
class Stage implements AsyncDisposable {
  readonly story: Story
  readonly #script: Script
  readonly #hasWatchList: boolean
  readonly #clock = new FakeClock()
  readonly #storage = new MemoryKV({ clock: this.#clock })
  readonly #servers: readonly KubeServer[]
  readonly #network: Network
  readonly #people: readonly Person[]
  /** The steps in flight, by the controller that aborts each. */
  readonly #underWay = new Map<AbortController, Step>()
  #backup: ReturnType<MemoryKV['snapshot']> | undefined
  #writes = 0

  constructor(script: Script, lacking: Guarantee | undefined) {
    this.#script = script
    this.story = new Story(this.#clock)
    const { emulatedVersion = defaultEmulatedVersion, skipFallback } = script
    this.story.tell(`Kubernetes ${emulatedVersion}, 429 gate ${skipFallback ? 'on' : 'off'}`)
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
    this.#network = new Network(this.#clock, this.#storage, this.#servers, history, this.story)
    this.#people = script.actors.map((actor, i) => this.#person(actor, i, lacking))
  }

  #person({ client: name, plainReads }: Actor, i: number, lacking: Guarantee | undefined): Person {
    const endpoint = { baseURL: BASE, clock: this.#clock, fetch: this.#network.fetch }
    if (plainReads === undefined)
      return new Person('someone', undefined, clientOf(name, endpoint), this.#network, this.story)
    const session = new FreshReadSession({
      plainReads,
      pinWindowMs: lacking === 'bounded staleness' ? Infinity : PIN_WINDOW_MS,
      share: true,
      clock: this.#clock,
      random: () => 0.5,
      warn: () => {},
    })
    session.on('rewind', () => this.story.tell(`  session ${'ABC'[i]} notices a restored backup`))
    const client = clientOf(name, { ...endpoint, session })
    return new Person(
      `session ${'ABC'[i]}`,
      plainReads,
      lacking ? without(lacking, session, client) : client,
      this.#network,
      this.story,
    )
  }

  async play(): Promise<void> {
    for (const server of this.#servers) await server.ready()
    for (const step of this.#script.steps) await this.#step(step)
    // Advance the clock until every request has finished or timed out.
    for (let ms = 0; this.#underWay.size > 0 && ms <= 2 * PATIENCE_MS; ms += 1000) await this.#clock.step(1000)
    if (this.#underWay.size > 0) throw new Error(`nobody ended ${JSON.stringify([...this.#underWay.values()])}`)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const server of this.#servers) await server.close()
    await this.#storage.close()
  }

  async #step(step: Step): Promise<void> {
    const { story } = this
    switch (step.do) {
      case 'get':
      case 'list':
      case 'write':
      case 'watch':
        return this.#ask(step)
      case 'abort':
        for (const [controller, asked] of this.#underWay) {
          if ('who' in asked && this.#personOf(asked) === this.#personOf(step)) controller.abort()
        }
        return
      case 'next request':
        this.#network.ways.push(step.way)
        return
      case 'wait':
        return this.#clock.step(step.ms)
      case 'compact':
        story.tell('the storage is compacted')
        return this.#servers[0]!.control.compact()
      case 'back up':
        this.#backup = this.#storage.snapshot()
        return
      case 'restore':
        if (this.#backup === undefined) return
        story.counts.faults++
        story.tell(`the storage is restored to ${this.#backup.revision}`)
        await this.#network.restore(this.#storage, this.#servers, this.#backup)
        for (const person of this.#people) person.forget()
        return
      default:
        return this.#disturb(step)
    }
  }

  async #disturb(step: Extract<Step, { replica: number }>): Promise<void> {
    const i = step.replica % this.#servers.length
    const { control } = this.#servers[i]!
    this.story.counts.faults++
    this.story.tell(`replica ${i + 1}: ${Object.values({ ...step, replica: '' }).join(' ')}`)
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

  #personOf({ who }: { readonly who: number }): Person {
    return this.#people[who % this.#people.length]!
  }

  async #ask(step: Extract<Step, { target: unknown }>): Promise<void> {
    const controller = new AbortController()
    const timer = this.#clock.setTimeout(() => controller.abort(), PATIENCE_MS)
    this.#underWay.set(controller, step)
    void this.#send(this.#personOf(step), step, controller.signal).finally(() => {
      this.#clock.clearTimeout(timer)
      this.#underWay.delete(controller)
    })
    if (step.do === 'watch' || !step.awaited) return
    // Let the request finish before the next step, unless it has to wait for the clock.
    for (let turn = 0; turn < 30 && this.#underWay.has(controller); turn++) {
      await new Promise((resolve) => setImmediate(resolve))
    }
  }

  #send(person: Person, step: Extract<Step, { target: unknown }>, signal: AbortSignal): Promise<void> {
    switch (step.do) {
      case 'get':
        return get(person, step, signal)
      case 'list':
        return list(person, step, signal)
      case 'watch':
        return watch(person, step, signal, this.#hasWatchList)
      case 'write':
        return write(person, step, signal, this.#network, ++this.#writes)
    }
  }
}
