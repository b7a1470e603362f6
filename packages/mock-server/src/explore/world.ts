import { MemoryKV, type Clock, type MemoryKVSnapshot } from '@freshread/core'
import type { Scene } from '../control/fault-points.ts'
import { kubeServerOver, type KubeServer } from '../server/kube-server.ts'
import type { JournalEntry } from '../control/journal.ts'
import type { KubeServerOptions } from '../server/options.ts'
import { Server } from '../server/server.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'

/** Options of the servers that code is explored on. */
export type WorldOptions = Omit<KubeServerOptions, 'storage' | 'clock' | 'journalLimit'>

/** Caches that begin earlier or later must not change the random numbers that others draw. */
const role = { jitter: () => 0.5 }

/** A request that is being served. */
export interface Asked {
  readonly coming: Promise<KubeResponse>
  /** How it is served; `undefined` where no server does so. */
  readonly entry: JournalEntry | undefined
}

/** The cluster of a run: a storage that is taken back before each, a server, and another one that has stayed behind. */
export class World implements Scene {
  readonly kube: KubeServer
  readonly server: Server
  readonly #options: KubeServerOptions
  readonly #kv: MemoryKV
  #base: MemoryKVSnapshot | undefined
  /** Whose caches the code uses, by storage key: the others need not begin anew with every run. */
  #caches: ReadonlySet<string> = new Set()
  #replica: Server | undefined
  #replicaRests = true
  /** The resources whose caches hear of nothing; an empty text stands for all. */
  readonly #frozen = new Set<string>()
  /** Whether the next run needs servers that are started anew. */
  #worn = true
  /** How often this run has made the caches cold. */
  #coldStarts = 0

  constructor(options: WorldOptions, clock: Clock) {
    this.#kv = new MemoryKV({ clock })
    // The journal is asked for the latest entry only.
    this.#options = { ...options, clock, storage: this.#kv, journalLimit: 16 }
    this.server = new Server(this.#options, role)
    this.kube = kubeServerOver(this.server)
  }

  /** Every run begins with what is stored at this moment. */
  async begin(): Promise<void> {
    this.#base = this.#kv.snapshot()
    await this.server.restart({ caches: this.#caches })
  }

  /**
   * Takes everything back.
   *
   * @param worn the run before has changed more of the server than its storage and what its caches hold
   */
  async rewind(withReplica: boolean, worn: boolean): Promise<void> {
    if (this.frozen) this.thaw()
    this.server.coldCaches.clear()
    this.#coldStarts = 0
    // Caches that are cold by option must be so in every run.
    this.#worn ||= this.#options.coldCaches === true
    const replica = (this.#replica ??= withReplica ? new Server(this.#options, role) : undefined)
    replica?.control.thaw()
    const isKept = withReplica && !this.#replicaRests
    if (!isKept && !this.#replicaRests) await replica!.rest()
    this.#replicaRests = !withReplica
    this.noteCaches()
    if (!this.#worn && !worn && (await this.server.rewind(this.#base!, isKept ? replica : undefined))) {
      if (isKept) return
    } else {
      await this.restart(this.#base)
      this.#worn = false
    }
    if (withReplica) await replica!.restart({ caches: this.#caches })
  }

  /** From here on the replica hears of nothing. */
  part(): void {
    this.#replica!.control.freeze()
  }

  /** Starts the server anew: its caches read the storage as it is, or as it was. */
  async restart(snapshot?: MemoryKVSnapshot): Promise<void> {
    this.noteCaches()
    this.#worn = true
    await this.server.restart({ snapshot, caches: this.#caches })
  }

  /** Finds out whose caches the code uses; answers whether there are more than were known. */
  noteCaches(): boolean {
    const used = Object.keys(this.server.caches())
    if (used.every((key) => this.#caches.has(key))) return false
    this.#caches = new Set([...this.#caches, ...used])
    this.#worn = true
    return true
  }

  /** The storage's revision. */
  get revision(): number {
    return this.#kv.revision
  }

  get frozen(): boolean {
    return this.#frozen.size > 0
  }

  /** Which resources have a cache in use. */
  get resources(): readonly string[] {
    return [...this.#caches].map((key) => {
      const [group, resource] = key.split('/')
      return group === '' ? resource! : `${resource}.${group}`
    })
  }

  /** Holds back what caches would hear, those of one resource or all. */
  freeze(resource?: string): void {
    this.#frozen.add(resource ?? '')
    this.server.control.freeze(resource === undefined ? undefined : { resource })
  }

  /** Lets the caches hear everything. */
  thaw(): void {
    this.#frozen.clear()
    this.server.control.thaw()
  }

  get openWatches(): number {
    return this.server.openWatches
  }

  /** Whether a cache has still to hear of something. */
  get behind(): boolean {
    return this.frozen && this.server.pending > 0
  }

  /** What of the cluster, beside its objects, decides how it answers. */
  state(): string {
    const state = `${this.openWatches} ${this.#coldStarts}`
    if (!this.frozen) return state
    return `${state} ${[...this.#frozen].join()} ${Object.entries(this.server.caches()).join(' ')}`
  }

  get isCold(): boolean {
    return this.#coldStarts > 0 || this.#options.coldCaches === true
  }

  makeCold(): void {
    this.#coldStarts++
    this.#worn = true
    this.server.coldCaches.enable()
  }

  endWatches(): void {
    this.server.control.dropWatches({ clean: true })
  }

  handle(request: KubeRequest): Promise<KubeResponse> {
    return this.server.handle(request)
  }

  refuse(request: KubeRequest, error: Error): KubeResponse {
    return this.server.refuse(request, error)
  }

  /** Answers a request of the code. */
  ask(request: KubeRequest, by: 'server' | 'replica'): Asked {
    const server = by === 'server' ? this.server : this.#replica!
    const coming = server.handle(request)
    return { coming, entry: server.journal.entries().at(-1) }
  }

  async close(): Promise<void> {
    await this.#replica?.close()
    await this.server.close()
    await this.#kv.close()
  }
}
