import { delay, MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer, type KubeServer } from '@freshread/mock-server'
import type { Cluster, Fault } from './cluster.ts'

/** An in-process cluster on a fake clock. It ignores the faults that kill or pause the storage. */
export class InProcessCluster implements Cluster {
  readonly clock = new FakeClock()
  readonly nowWithoutCpuWaits: () => number = () => this.clock.now()
  readonly replicas: number
  readonly #storage = new MemoryKV({ clock: this.clock })
  readonly #servers: KubeServer[]
  /** For each replica, a promise that resolves when its pause ends. */
  readonly #paused: Promise<void>[] = []
  #backup: ReturnType<MemoryKV['snapshot']> | undefined

  constructor(replicas: number) {
    this.replicas = replicas
    this.#servers = Array.from({ length: replicas }, () => this.#server())
  }

  #server(): KubeServer {
    return createKubeServer({ clock: this.clock, storage: this.#storage, journalLimit: 1 })
  }

  storage(): MemoryKV {
    return this.#storage
  }

  async fetch(replica: number, path: string, init: RequestInit): Promise<Response> {
    await this.#paused[replica]
    return this.#servers[replica]!.fetch(path, init)
  }

  async disturb(fault: Fault, replica: number, ms: number): Promise<void> {
    const server = this.#servers[replica]!
    switch (fault) {
      case 'freeze':
        server.control.freeze()
        return void this.clock.setTimeout(() => server.control.thaw(), ms)
      case 'lag':
        return server.control.lag(ms, { resource: 'configmaps' })
      case 'restart caches':
        return server.control.restart()
      case 'kill server':
        this.#servers[replica] = this.#server()
        return server.close()
      case 'pause server':
        this.#paused[replica] = delay(this.clock, ms)
    }
  }

  async heal(): Promise<void> {
    await Promise.all(this.#paused)
    for (const { control, ready } of this.#servers) {
      control.thaw()
      control.lag(0)
      await ready()
    }
  }

  async backUp(): Promise<void> {
    this.#backup = this.#storage.snapshot()
  }

  async restore(): Promise<number | undefined> {
    if (!this.#backup) return undefined
    this.#storage.restore(this.#backup)
    for (const { control } of this.#servers) await control.restart()
    return this.#backup.revision
  }

  async until<T>(work: Promise<T>): Promise<T> {
    let done = false
    const finished = work.finally(() => (done = true))
    finished.catch(() => {})
    while (!done) await this.clock.step(10)
    return finished
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const server of this.#servers) await server.close()
    await this.#storage.close()
  }
}
