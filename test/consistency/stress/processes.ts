import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { type Clock, delay, type KV, systemClock } from '@freshread/core'
import { EtcdKV } from '@freshread/core/etcd'
import { runEtcd, type RunningEtcd } from '../../support/real-server/run-etcd.ts'
import { nowWithoutCpuWaits } from './cpu-waits.ts'
import type { Cluster, Fault } from './cluster.ts'

const CLI = fileURLToPath(new URL('../../../packages/mock-server/src/cli/main.ts', import.meta.url))

/** A mock server process that can be killed and paused. */
class ServerProcess {
  readonly #etcd: string
  #child: ChildProcess
  /** `undefined` until the server is listening. */
  #url: string | undefined

  constructor(etcd: string) {
    this.#etcd = etcd
    this.#child = this.#start()
  }

  #start(): ChildProcess {
    const args = ['--conditions=@freshread/source', CLI, 'serve', '--port', '0', '--etcd', this.#etcd]
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
    this.#url = undefined
    createInterface(child.stdout).on('line', (line) => {
      if (child === this.#child) this.#url ??= /http:\/\/\S+/.exec(line)?.[0]
    })
    return child
  }

  get listens(): boolean {
    return this.#url !== undefined
  }

  async fetch(path: string, init?: RequestInit): Promise<Response> {
    if (this.#url === undefined) throw new Error('the server does not listen')
    return fetch(this.#url + path, init)
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#child.kill(signal)
  }

  async kill(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return
    const exited = once(this.#child, 'exit')
    this.#child.kill('SIGKILL')
    await exited
  }

  async restart(): Promise<void> {
    await this.kill()
    this.#child = this.#start()
  }

  /**
   * Waits until the server is ready, and restarts it if it has exited. Throws after a minute, not counting waits for a
   * CPU.
   */
  async ready(): Promise<void> {
    for (const end = nowWithoutCpuWaits() + 60_000; ;) {
      if (nowWithoutCpuWaits() > end) throw new Error(`no server is ready within a minute: ${CLI}`)
      if (this.#child.exitCode !== null) await this.restart()
      const response = await this.fetch('/readyz', { signal: AbortSignal.timeout(2000) }).catch(() => undefined)
      await response?.body?.cancel()
      if (response?.status === 200) return
      await delay(systemClock, 50)
    }
  }
}

/** Runs the servers and etcd in real time, as separate processes that can be killed at any moment. */
export class ProcessCluster implements Cluster {
  readonly clock: Clock = systemClock
  readonly nowWithoutCpuWaits: () => number = nowWithoutCpuWaits
  readonly #etcd: RunningEtcd
  readonly #servers: readonly ServerProcess[]
  #storage: EtcdKV
  #hasBackup = false

  private constructor(etcd: RunningEtcd, storage: EtcdKV, replicas: number) {
    this.#etcd = etcd
    this.#storage = storage
    this.#servers = Array.from({ length: replicas }, () => new ServerProcess(etcd.endpoint))
  }

  /** @param binary path of an etcd */
  static async start(binary: string, replicas: number): Promise<ProcessCluster> {
    const etcd = await runEtcd(binary)
    return new ProcessCluster(etcd, await connect(etcd), replicas)
  }

  get replicas(): number {
    return this.#servers.length
  }

  storage(): KV {
    return this.#storage
  }

  /** Like a load balancer, this skips the servers that are still starting. */
  async fetch(replica: number, path: string, init: RequestInit): Promise<Response> {
    const listening = this.#servers.filter((server) => server.listens)
    if (listening.length === 0) throw new Error('no server listens')
    return listening[replica % listening.length]!.fetch(path, init)
  }

  async disturb(fault: Fault, replica: number, ms: number): Promise<void> {
    const server = this.#servers[replica]!
    switch (fault) {
      case 'freeze':
        this.clock.setTimeout(() => void control(server, 'thaw'), ms)
        return control(server, 'freeze')
      case 'lag':
        return control(server, `lag?ms=${ms}`)
      case 'restart caches':
        return control(server, 'restart')
      case 'kill server':
        return server.restart()
      case 'pause server':
        return pause(server, ms)
      case 'kill storage':
        await this.#etcd.kill()
        return this.#etcd.start()
      case 'pause storage':
        return pause(this.#etcd, ms)
    }
  }

  async heal(): Promise<void> {
    for (const server of this.#servers) {
      server.signal('SIGCONT')
      await server.ready()
      await control(server, 'thaw')
      await control(server, 'lag?ms=0')
    }
  }

  async backUp(): Promise<void> {
    await this.#etcd.kill()
    await rm(this.#backup, { recursive: true, force: true })
    await cp(this.#data, this.#backup, { recursive: true })
    this.#hasBackup = true
    await this.#etcd.start()
  }

  async restore(): Promise<number | undefined> {
    if (!this.#hasBackup) return undefined
    for (const server of this.#servers) await server.kill()
    await this.#storage.close()
    await this.#etcd.kill()
    await rm(this.#data, { recursive: true })
    await cp(this.#backup, this.#data, { recursive: true })
    await this.#etcd.start()
    this.#storage = await connect(this.#etcd)
    for (const server of this.#servers) await server.restart()
    return (await this.#storage.get('/registry')).revision
  }

  get #data(): string {
    return join(this.#etcd.folder, 'data')
  }

  get #backup(): string {
    return join(this.#etcd.folder, 'backup')
  }

  until<T>(work: Promise<T>): Promise<T> {
    return work
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const server of this.#servers) await server.kill()
    await this.#storage.close()
    await this.#etcd.stop()
  }
}

async function connect(etcd: RunningEtcd): Promise<EtcdKV> {
  for (const end = nowWithoutCpuWaits() + 20_000; ;) {
    try {
      return await EtcdKV.connect({ endpoints: etcd.endpoint, timeout: 1000 })
    } catch (error) {
      if (nowWithoutCpuWaits() > end) throw error
      await delay(systemClock, 100)
    }
  }
}

/** Calls a server's control API. Errors are ignored, because the server may be paused or down. */
async function control(server: ServerProcess, operation: string): Promise<void> {
  const options = { method: 'POST', signal: AbortSignal.timeout(2000) }
  const response = await server.fetch(`/_freshread/${operation}`, options).catch(() => undefined)
  await response?.body?.cancel()
}

function pause(process: Pick<ServerProcess, 'signal'>, ms: number): void {
  process.signal('SIGSTOP')
  systemClock.setTimeout(() => process.signal('SIGCONT'), ms)
}
