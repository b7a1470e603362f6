import { delay, MemoryKV, type Clock, type MemoryKVSnapshot } from '@freshread/core'
import { COLD_MS } from '../../control/faults/cold-caches.ts'
import type { ObservableStage } from '../../control/faults/fault-points.ts'
import { kubeServerOver, type KubeServer } from '../../server/kube-server.ts'
import type { JournalEntry } from '../../control/journal/journal.ts'
import type { KubeServerOptions } from '../../server/options.ts'
import { Server } from '../../server/server.ts'
import type { KubeRequest, KubeResponse } from '../../apiserver/wire/message.ts'

/** Server options that `explore()` accepts. */
export type WorldOptions = Omit<
  KubeServerOptions,
  'preset' | 'cluster' | 'storage' | 'clock' | 'journalLimit' | 'initialResourceVersion' | 'seed'
>

/**
 * Use a constant for timer jitter. Random jitter would consume random numbers whenever a watch cache starts, and so
 * shift the numbers that the rest of the run gets.
 */
const serverInternals = { jitter: () => 0.5 }

/**
 * The replica is a second API server on the same storage. Its CRD controller must not write, or merely starting the
 * replica would change that storage.
 */
const replicaInternals = { ...serverInternals, isPassive: true }

/** A request that is being served. */
export interface PendingResponse {
  readonly result: Promise<KubeResponse>
  /** The request's journal entry. Undefined if a fault supplies the response. */
  readonly entry: JournalEntry | undefined
}

/**
 * The mock cluster that the program under test talks to. It consists of storage, an API server and a lagging replica.
 * The storage is rolled back before each run.
 */
export class World implements ObservableStage {
  readonly kube: KubeServer
  readonly server: Server
  readonly #options: KubeServerOptions
  readonly #kv: MemoryKV
  #base: MemoryKVSnapshot | undefined
  /** The storage keys of the watch caches that the code under test uses. A restart starts only these caches. */
  #caches: ReadonlySet<string> = new Set()
  #replica: Server | undefined
  #isReplicaStopped = true
  #isReplicaFrozen = false
  /** The resources whose watch caches are frozen. An empty string stands for all resources. */
  readonly #frozen = new Set<string>()
  #needsRestart = true
  /** The number of `cold` faults, which delay the start of watch caches, in this run. */
  #coldStarts = 0

  constructor(options: WorldOptions, clock: Clock) {
    this.#kv = new MemoryKV({ clock })
    // A short journal is enough, because only the latest entry is read.
    this.#options = { ...options, clock, storage: this.#kv, journalLimit: 16 }
    this.server = new Server(this.#options, serverInternals)
    // Disable `outage()`. An outage would continue into the next run, and responses that were cached in earlier runs
    // would ignore it.
    this.server.control.outage = () => {
      throw new Error("explore: outage() is not supported; use the faults 'lost' and 'unavailable' instead")
    }
    // The same holds for a throttle. Also, a run serves one request at a time, so it would never fill the seats.
    this.server.control.throttle = () => {
      throw new Error('explore: throttle() is not supported; test a burst with createKubeServer() instead')
    }
    this.kube = kubeServerOver(this.server)
  }

  /** Takes the snapshot that every run starts from. */
  async begin(): Promise<void> {
    this.#base = this.#kv.snapshot()
    await this.server.restart({ caches: this.#caches })
  }

  /**
   * Rolls back to the initial state. Call {@link thawAll} first.
   *
   * @param needsRestart forces a server restart, because the last run changed more than storage and cache contents
   */
  async rewind(withReplica: boolean, needsRestart: boolean): Promise<void> {
    this.server.coldCaches.clear()
    this.#coldStarts = 0
    // The option `coldCaches` delays the start of each CRD's watch cache. If it is set, restart the server before every
    // run, so that each run sees that delay.
    this.#needsRestart ||= this.#options.coldCaches === true
    const replica = (this.#replica ??= withReplica
      ? new Server({ ...this.#options, customKinds: [] }, replicaInternals)
      : undefined)
    const isKept = withReplica && !this.#isReplicaStopped
    if (!isKept && !this.#isReplicaStopped) await replica!.rest()
    this.#isReplicaStopped = !withReplica
    this.noteCaches()
    if (!this.#needsRestart && !needsRestart && (await this.server.rewind(this.#base!, isKept ? replica : undefined))) {
      if (isKept) return
    } else {
      await this.restart(this.#base)
      this.#needsRestart = false
    }
    if (withReplica) await replica!.restart({ caches: this.#caches })
  }

  freezeReplica(): Promise<void> {
    this.#isReplicaFrozen = true
    return this.#replica!.freezeAsReplica()
  }

  /** Whether a watch cache of the server or of the replica is frozen. */
  get isAnyFrozen(): boolean {
    return this.frozen || this.#isReplicaFrozen
  }

  thawAll(): void {
    if (this.frozen) this.thaw()
    if (this.#isReplicaFrozen) this.#replica!.control.thaw()
    this.#isReplicaFrozen = false
  }

  /** Ends a `cold` fault, and waits until the CRDs and watch caches that the fault delayed are ready. */
  async warmUp(): Promise<void> {
    if (this.#coldStarts === 0) return
    this.server.coldCaches.clear()
    await delay(this.server.clock, COLD_MS)
  }

  /**
   * Starts the watch caches of custom resources now, instead of on first use. `explore` reuses responses from earlier
   * runs, so some reads never reach the server. The time of first use, and with it the watch cache's initial
   * resourceVersion, would therefore depend on earlier runs.
   */
  async startCustomCaches(): Promise<void> {
    await this.server.startCustomCaches(this.#caches)
    if (!this.#isReplicaStopped) await this.#replica!.startCustomCaches()
  }

  /** Restarts the server, optionally from a snapshot. */
  async restart(snapshot?: MemoryKVSnapshot): Promise<void> {
    this.noteCaches()
    this.#needsRestart = true
    await this.server.restart({ snapshot, caches: this.#caches })
  }

  /** Records which watch caches the code under test uses. Returns true if any of them is new since the last call. */
  noteCaches(): boolean {
    const used = Object.keys(this.server.caches())
    if (used.every((key) => this.#caches.has(key))) return false
    this.#caches = new Set([...this.#caches, ...used])
    this.#needsRestart = true
    return true
  }

  get revision(): number {
    return this.#kv.revision
  }

  get frozen(): boolean {
    return this.#frozen.size > 0
  }

  /** The resources whose watch caches the code under test uses, such as `pods` or `deployments.apps`. */
  get resources(): readonly string[] {
    return [...this.#caches].map((key) => {
      const [group, resource] = key.split('/')
      return group === '' ? resource! : `${resource}.${group}`
    })
  }

  freeze(resource?: string): void {
    this.#frozen.add(resource ?? '')
    if (resource === undefined) return this.server.control.freeze()
    // Skip a custom resource that an earlier run used, but whose CRD does not exist yet in this run. It has no watch
    // cache to freeze. Pass any other unknown name to `control.freeze`, which throws.
    if (this.server.hasResource(resource) || !this.resources.includes(resource))
      this.server.control.freeze({ resource })
  }

  thaw(): void {
    this.#frozen.clear()
    this.server.control.thaw()
  }

  get openWatches(): number {
    return this.server.openWatches + (this.#replica?.openWatches ?? 0)
  }

  /** Whether a frozen watch cache has missed a change. */
  get behind(): boolean {
    return this.frozen && this.server.pending > 0
  }

  /**
   * Returns a string that identifies the server's in-memory state, such as frozen watch caches and open watches. This
   * state affects responses, but is not in storage.
   */
  state(): string {
    const state = `${this.openWatches} ${this.#coldStarts} ${this.#isReplicaFrozen}`
    if (!this.frozen) return state
    return `${state} ${[...this.#frozen].join()} ${Object.entries(this.server.caches()).join(' ')}`
  }

  get isCold(): boolean {
    return this.#coldStarts > 0 || this.#options.coldCaches === true
  }

  makeCold(): void {
    this.#coldStarts++
    this.#needsRestart = true
    this.server.coldCaches.enable()
  }

  endWatches(): void {
    for (const server of [this.server, this.#replica]) server?.control.dropWatches({ clean: true })
  }

  handle(request: KubeRequest): Promise<KubeResponse> {
    return this.server.handle(request)
  }

  refuse(request: KubeRequest, error: Error): KubeResponse {
    return this.server.refuse(request, error)
  }

  /** Serves a request of the code under test. */
  send(request: KubeRequest, by: 'server' | 'replica'): PendingResponse {
    const server = by === 'server' ? this.server : this.#replica!
    const result = server.handle(request)
    return { result, entry: server.journal.entries().at(-1) }
  }

  async close(): Promise<void> {
    await this.#replica?.close()
    await this.server.close()
    await this.#kv.close()
  }
}
