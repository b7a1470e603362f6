import { delay } from '@freshread/core'
import { linesOf } from '../history/lines.ts'
import type { WatchEvent } from '../history/watch-checker.ts'
import type { Cluster } from './cluster.ts'
import type { Mark, Observations, WatchResult } from './observations.ts'
import type { Consistency, Step } from './plan.ts'

/** The collection that holds all test objects. */
export const CONFIGMAPS = '/api/v1/namespaces/default/configmaps'

/** Each request is aborted after this time. */
const REQUEST_TIMEOUT_MS = 4000

interface ConfigMap {
  readonly metadata: { readonly name: string; readonly resourceVersion: string }
  readonly data?: { readonly mark: string }
}
interface List {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string }
  readonly items: readonly ConfigMap[]
}

/** The object names of one round, and the signals for its end. */
export interface Round {
  readonly names: readonly string[]
  /** The object whose creation ends every watch. */
  readonly last: string
  /** Resolves when the object `last` has been created. */
  readonly over: Promise<void>
  /** Aborts the remaining watches after the round has been checked. */
  readonly end: AbortSignal
}

/** Sends reads and writes one at a time, and records their results. */
export class Client {
  readonly #cluster: Cluster
  readonly #observations: Observations
  readonly #round: Round
  /** The last version seen of each object, by name. */
  readonly #seen = new Map<string, ConfigMap>()
  readonly #name: string
  #writes = 0

  constructor(name: string, cluster: Cluster, observations: Observations, round: Round) {
    this.#name = name
    this.#cluster = cluster
    this.#observations = observations
    this.#round = round
  }

  async do(step: Step): Promise<void> {
    if (step.pauseMs > 0) await delay(this.#cluster.clock, step.pauseMs)
    switch (step.do) {
      case 'get':
        return this.#get(step)
      case 'list':
        return this.#list(step)
      case 'watch':
        return void this.#watch(step)
      default:
        return this.#write(step)
    }
  }

  async #get({ replica, object, consistency, version }: Extract<Step, { do: 'get' }>): Promise<void> {
    const observations = this.#observations
    const name = this.#nameOf(object)
    const { since, resourceVersion } = this.#consistency(consistency, version)
    const called = observations.now()
    const answer = await this.#send<ConfigMap>(replica, 'GET', `/${name}`, { resourceVersion })
    observations.counts.reads++
    if (answer?.status !== 200 && answer?.status !== 404) return
    const found = answer.status === 200 ? answer.body : undefined
    if (consistency === 'newest') this.#read(name, called, found?.data?.mark)
    observations.gets.push({ name, version: found && this.#see(found), since })
  }

  async #list({ replica, consistency, version, limit }: Extract<Step, { do: 'list' }>): Promise<void> {
    const observations = this.#observations
    const { since, resourceVersion } = this.#consistency(consistency, version)
    const match = { any: '', newest: '', 'not older': 'NotOlderThan', exact: 'Exact' }[consistency]
    const called = observations.now()
    const items: ConfigMap[] = []
    let query: Record<string, string> = { resourceVersion, resourceVersionMatch: match }
    let first: number | undefined
    for (let next: string | undefined = ''; next !== undefined; query = { continue: next ?? '' }) {
      const answer = await this.#send<List>(replica, 'GET', '', { ...query, limit: limit ? String(limit) : '' })
      observations.counts.reads++
      if (answer?.status !== 200) return
      const { metadata, items: more } = answer.body
      const found = Number(metadata.resourceVersion)
      next = metadata.continue || undefined
      items.push(...more)
      observations.lists.push({
        since: first ?? since,
        exact: first !== undefined || consistency === 'exact',
        version: found,
        items: items.map(({ metadata: { name, resourceVersion: at } }) => `${name}@${at}`),
        whole: next === undefined,
      })
      first ??= found
      observations.recordVersion(found)
    }
    if (consistency !== 'newest' || limit > 0) return
    for (const name of this.#round.names) {
      this.#read(name, called, items.find(({ metadata }) => metadata.name === name)?.data?.mark)
    }
  }

  async #write({ replica, do: how, object }: Extract<Step, { object: number }>): Promise<void> {
    const observations = this.#observations
    const name = this.#nameOf(object)
    const mark = `${this.#name}${++this.#writes}`
    const seen = this.#seen.get(name)
    const resourceVersion = how === 'update' ? seen?.metadata.resourceVersion : undefined
    const body = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name, ...(resourceVersion && { resourceVersion }) },
      data: { mark, padding: '.'.repeat(1000) },
    }
    const [method, path] = {
      get: ['GET', ''],
      create: ['POST', ''],
      update: ['PUT', `/${name}`],
      patch: ['PATCH', `/${name}`],
      delete: ['DELETE', `/${name}`],
    }[how] as [string, string]
    const called = observations.now()
    const answer = await this.#send<ConfigMap>(replica, method, path, {}, how === 'delete' ? undefined : body)
    observations.counts.writes++
    const open = !answer || answer.status >= 500
    const done = answer !== undefined && answer.status < 300
    // Ignore rejections that reveal nothing about the object's state, such as throttling or a conflict from contention.
    if (!open && !done && answer.status !== 404 && !(answer.status === 409 && (how === 'create' || resourceVersion)))
      return

    const can = (state: Mark): boolean =>
      how === 'create' ? state === undefined : resourceVersion ? state === seen!.data!.mark : state !== undefined
    const state = how === 'delete' ? undefined : mark
    observations.operation(name, {
      called,
      returned: open ? Infinity : observations.now(),
      step: (before) => {
        if (can(before)) return done || open ? { state } : undefined
        return done ? undefined : { state: before }
      },
    })
    if (done && how !== 'delete') this.#see(answer.body)
  }

  async #watch({ replica, from, version, reader }: Extract<Step, { do: 'watch' }>): Promise<void> {
    const { over, last, end } = this.#round
    const since = from === 'seen' ? this.#observations.version(version) : undefined
    const query = new URLSearchParams({ watch: '1', allowWatchBookmarks: '1' })
    if (from !== 'newest') query.set('resourceVersion', String(since ?? 0))
    if (from !== 'seen') {
      query.set('sendInitialEvents', 'true')
      query.set('resourceVersionMatch', 'NotOlderThan')
    }
    const watching: WatchResult = { since, events: [], over: false }
    try {
      const response = await this.#cluster.fetch(replica % this.#cluster.replicas, `${CONFIGMAPS}?${query}`, {
        signal: end,
      })
      if (response.status !== 200) return void (await response.body?.cancel())
      this.#observations.watches.push(watching)
      if (reader === 'dead') await over
      for await (const lines of linesOf(response.body!)) {
        const events = lines.map((line) => JSON.parse(line) as WatchEvent)
        watching.events.push(...events)
        if (events.some(({ type, object }) => type === 'ERROR' || object.metadata?.name === last)) break
        if (reader === 'slow') await Promise.race([delay(this.#cluster.clock, 100), over])
      }
      watching.over = true
    } catch {
      // A watch may end with a broken connection. But if the test had to abort it after the round, the watch had
      // stalled.
      watching.over = !end.aborted
    }
  }

  #nameOf(object: number): string {
    return this.#round.names[object % this.#round.names.length]!
  }

  /** Returns the resourceVersion to request, and the oldest revision that the response may show. */
  #consistency(
    consistency: Consistency,
    version: number,
  ): { readonly since: number; readonly resourceVersion: string } {
    if (consistency === 'newest') return { since: this.#observations.newest, resourceVersion: '' }
    const since = consistency === 'any' ? 0 : this.#observations.version(version)
    return { since, resourceVersion: String(since) }
  }

  /** Records a read's result for the linearizability check. */
  #read(name: string, called: number, found: Mark): void {
    const step = (state: Mark): { state: Mark } | undefined => (state === found ? { state } : undefined)
    this.#observations.operation(name, { called, returned: this.#observations.now(), step })
  }

  #see(object: ConfigMap): number {
    this.#seen.set(object.metadata.name, object)
    const version = Number(object.metadata.resourceVersion)
    this.#observations.recordVersion(version)
    return version
  }

  /** Sends a request. Returns `undefined` if no response arrives. */
  async #send<T>(
    replica: number,
    method: string,
    path: string,
    query: Readonly<Record<string, string>>,
    body?: unknown,
  ): Promise<{ readonly status: number; readonly body: T } | undefined> {
    const { clock, replicas } = this.#cluster
    const abort = new AbortController()
    const timer = clock.setTimeout(() => abort.abort(), REQUEST_TIMEOUT_MS)
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
    const parameters = new URLSearchParams(Object.entries(query).filter(([, value]) => value !== ''))
    try {
      const response = await this.#cluster.fetch(replica % replicas, `${CONFIGMAPS}${path}?${parameters}`, {
        method,
        headers: { 'content-type': type },
        signal: abort.signal,
        ...(body !== undefined && { body: JSON.stringify(body) }),
      })
      return { status: response.status, body: (await response.json()) as T }
    } catch {
      this.#observations.counts.unanswered++
      await delay(clock, 100)
      return undefined
    } finally {
      clock.clearTimeout(timer)
    }
  }
}
