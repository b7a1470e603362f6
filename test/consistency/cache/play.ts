import { FreshReadSession, KubeClient } from '@freshread/client'
import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { StorageHistory } from '../history/storage-history.ts'
import { withoutChance } from '../sessions/chance.ts'
import { connect } from '../sessions/connection.ts'
import { BASE, Network } from '../sessions/network.ts'
import { Story } from '../sessions/story.ts'
import { Actor, LIVE_LIST_LIMIT } from './actor.ts'
import { Model } from './model.ts'
import { type Part, SELECTIONS, type Subject } from './objects.ts'
import type { CacheScript, Step } from './script.ts'

/** Once the faults have ended, every call must finish within this time. */
const RECOVERY_MS = 120_000

/** Runs a history of writes, cached reads, informers and a controller, and checks every result. */
export function playCache(script: CacheScript): Promise<Story> {
  return withoutChance(async () => {
    await using run = new Run(script)
    await run.play()
    return run.story
  })
}

class Run implements AsyncDisposable {
  readonly story: Story
  readonly #script: CacheScript
  readonly #clock = new FakeClock()
  readonly #storage = new MemoryKV({ clock: this.#clock })
  readonly #stopped = new AbortController()
  readonly #servers: readonly KubeServer[]
  readonly #network: Network
  readonly #actors: readonly Actor[]
  readonly #parts: readonly Part[]
  /** The lines of the calls that have not finished. */
  readonly #unfinished = new Set<number>()
  #isLoaded = false

  constructor(script: CacheScript) {
    const { emulatedVersion, skipFallback, resource, maxObjects, selections } = script
    const clock = this.#clock
    const featureGates = skipFallback ? { ConsistentListFromCacheSkipTimeoutFallback: true } : {}
    this.#script = script
    this.#parts = selections.map((index) => SELECTIONS[index]!(resource))
    this.story = new Story(clock)
    this.story.tell(JSON.stringify({ ...script, steps: undefined, selections: this.#parts }))
    this.#servers = [0, 1].map(() => {
      const storage = connect(this.#storage, (key) => key.startsWith(`/registry/${resource}/`))
      return createKubeServer({ clock, storage, emulatedVersion, featureGates, journalLimit: 1 })
    })
    const history = new StorageHistory()
    history.follow(this.#storage)
    this.#network = new Network(clock, this.#storage, this.#servers, history, this.story)
    const model = new Model(history, resource, this.story)
    this.#actors = ['0', '1', '2'].map((name) => {
      const session = new FreshReadSession({ clock, maxObjects, random: () => 0.5, warn: () => {} })
      const kube = new KubeClient({ baseURL: BASE, session, fetch: (url, init) => this.#fetch(url, init) })
      return new Actor(`actor ${name}`, kube.resource<Subject>('v1', resource), model, this.story)
    })
  }

  async play(): Promise<void> {
    const { steps } = this.#script
    const { signal } = this.#stopped
    const [first, second] = this.#actors as [Actor, Actor]
    for (const server of this.#servers) await server.ready()
    for (const part of this.#parts) {
      this.#start('load', () =>
        Promise.all([first.startView(part), second.startView(part), first.startInformer(part, signal)]),
      )
    }
    this.#start('load', () => second.startInformer(this.#parts[0]!, signal))
    await this.#finishCalls()
    this.#isLoaded = true
    const writes = steps.filter((step) => step.do === 'write').slice(0, steps.length / 20)
    void second.runController(this.#parts[0]!, writes, signal)
    for (const step of steps) await this.#step(step)
    for (const { control } of this.#servers) control.thaw()
    await this.#finishCalls()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stopped.abort()
    for (const { cache } of this.#actors) await cache.close()
    for (const server of this.#servers) await server.close()
    await this.#storage.close()
  }

  async #step(step: Step): Promise<void> {
    if (step.do === 'wait') return this.#clock.step(step.ms)
    if (step.do === 'next request') return void this.#network.ways.push(step.way)
    this.#start(JSON.stringify(step), () => this.#perform(step))
    await this.#clock.step(0)
  }

  async #perform(step: Exclude<Step, { do: 'wait' | 'next request' }>): Promise<unknown> {
    if ('replica' in step) {
      const { control } = this.#servers[step.replica]!
      this.story.counts.faults++
      return step.do === 'lag' ? control.lag(step.ms, { resource: this.#script.resource }) : control[step.do]()
    }
    const actor = this.#actors[step.actor]!
    if (step.do === 'write') return actor.write(step)
    const other = this.#actors[1 - step.actor]!
    if (step.do === 'import token') return actor.importToken(other)
    return actor.read(step, this.#parts[step.selection % this.#parts.length]!, other)
  }

  #start(description: string, call: () => Promise<unknown>): void {
    const line = this.story.tell(description)
    this.#unfinished.add(line)
    void call()
      .catch((error: unknown) => {
        this.story.tell(`line ${line} failed: ${String(error)}`)
        if (this.#script.isHealthy) this.story.fail('availability', line, String(error))
      })
      .finally(() => this.#unfinished.delete(line))
  }

  async #finishCalls(): Promise<void> {
    for (let ms = 0; this.#unfinished.size > 0 && ms < RECOVERY_MS; ms += 500) await this.#clock.step(500)
    for (const line of this.#unfinished) this.story.fail('availability', line, 'the call never finished')
  }

  #fetch(url: string, init: RequestInit): Promise<Response> {
    if (this.#isLoaded && this.#script.isHealthy && isReload(new Request(url, init), this.#script.resource)) {
      this.story.fail('cost', this.story.lines.length, `reloaded from a healthy server: ${url}`)
    }
    return this.#network.fetch(url, init)
  }
}

/** A new watch, or a list of whole objects that the application did not send. */
function isReload({ method, url, headers }: Request, resource: string): boolean {
  const { pathname, searchParams } = new URL(url)
  if (method !== 'GET' || !pathname.endsWith(`/${resource}`)) return false
  if (searchParams.has('watch')) return true
  const isOneObject = searchParams.get('fieldSelector')?.includes('metadata.name')
  const isMetadata = headers.get('accept')?.includes('PartialObjectMetadata')
  return !isOneObject && !isMetadata && searchParams.get('limit') !== String(LIVE_LIST_LIMIT)
}
