import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { defaultPort } from '../../support/real-server/real-server.ts'
import { type Line, parseLine } from './checker.ts'
import type { Cluster } from './cluster.ts'
import { variablesOf } from './guide.ts'
import { Relay } from '../../support/net/relay.ts'

const PROBE_TIMEOUT_MS = 5000
const RESTART_MS = 2000
/** Lines of /readyz that appear during every start and shutdown, and so do not indicate a fault. */
const ROUTINE = new Set(['failed', 'shutting down', 'the sources have not synced yet', ''])

type PodCluster = Pick<Cluster, 'server' | 'folder' | 'caFile' | 'token' | 'container'>

export interface PodOptions {
  readonly name: string
  /** The pod's index, which selects its probe port. Probe ports come after the six ports of the real server. */
  readonly slot: number
  readonly bundle: string
  readonly env?: Readonly<Record<string, string>>
  onLine?(line: string): void
  onExit?(): void
  /** Receives each failed probe, and each exit with a code other than 0. */
  onAlarm?(message: string): void
}

/**
 * Runs an operator as a kubelet would, with the Deployment's account, variables and probes. Restarts it after each
 * exit.
 */
export class Pod {
  readonly name: string
  readonly slot: number
  readonly relay: Relay
  /** The output and exit status of every process that the pod has run. */
  readonly log: string[] = []
  readonly #cluster: PodCluster
  readonly #options: PodOptions
  readonly #port: number
  readonly #running: Promise<void>
  #process: ChildProcess | undefined
  #isDeleted = false

  constructor(cluster: PodCluster, options: PodOptions) {
    this.name = options.name
    this.slot = options.slot
    this.relay = new Relay(Number(new URL(cluster.server.secureBase).port))
    this.#cluster = cluster
    this.#options = options
    this.#port = defaultPort + 6 + options.slot
    this.#running = this.#run()
  }

  get pid(): number | undefined {
    return this.#process?.pid
  }

  kill(signal: NodeJS.Signals): void {
    this.#process?.kill(signal)
  }

  /** Stops the process without restarting it. */
  async delete(signal: NodeJS.Signals): Promise<void> {
    this.#isDeleted = true
    this.kill(signal)
    await this.#running
  }

  async isReady(): Promise<boolean> {
    return (await this.#get('/readyz'))?.ok ?? false
  }

  /** Reads the process's metrics, and returns the names of the Leases that it holds. */
  async leases(): Promise<string[]> {
    const metrics = (await this.#get('/metrics'))?.text ?? ''
    return Array.from(metrics.matchAll(/^leader_election_master_status\{name="(.+)"\} 1$/gm), ([, name]) => name!)
  }

  /** Returns the pod's output lines that start with the word `what`, optionally only those about `subject`. */
  printed(what: string, subject?: string): Line[] {
    return this.log.map(parseLine).filter((line) => line.what === what && line.subject === (subject ?? line.subject))
  }

  async #run(): Promise<void> {
    const { bundle, onLine, onExit, onAlarm } = this.#options
    const file = join(this.#cluster.folder, `${this.name}.log`)
    const log = (line: string): void => {
      this.log.push(line)
      appendFileSync(file, `${new Date().toISOString()} ${line}\n`)
    }
    const KUBECONFIG = this.#writeKubeconfig(await this.relay.listen())
    const env = { ...variablesOf(this.#cluster.container), ...this.#options.env, KUBECONFIG, PORT: String(this.#port) }
    writeFileSync(file, '')
    while (!this.#isDeleted) {
      const child = spawn(process.execPath, [bundle], { env })
      this.#process = child
      createInterface(child.stderr).on('line', log)
      createInterface(child.stdout).on('line', (line) => {
        log(line)
        onLine?.(line)
      })
      void this.#probe(child)
      const [code, signal] = await once(child, 'close')
      log(`exited with ${code ?? signal}`)
      onExit?.()
      if (code !== 0) onAlarm?.(`exited with ${code ?? signal}`)
      if (!this.#isDeleted) await sleep(RESTART_MS)
    }
    this.relay.close()
  }

  async #probe(child: ChildProcess): Promise<void> {
    const isRunning = (): boolean => child.exitCode === null && child.signalCode === null
    const { httpGet, failureThreshold, periodSeconds } = this.#cluster.container.livenessProbe!
    const livePath = httpGet!.path!
    let liveAt = Date.now()
    for (; isRunning(); await sleep(1000)) {
      const sentAt = Date.now()
      const [live, ready] = await Promise.all([this.#get(livePath), this.#get('/readyz')])
      if (!isRunning()) return
      if (live?.ok) liveAt = Date.now()
      else if (Date.now() - liveAt > failureThreshold! * periodSeconds! * 1000) child.kill('SIGKILL')
      if (ready?.ok) continue
      // Ignore a refused connection, which only means that the process is starting or exiting.
      const hasTimedOut = Date.now() - sentAt >= PROBE_TIMEOUT_MS
      const problem = ready ? ready.text.split('\n').find((line) => !ROUTINE.has(line)) : hasTimedOut && 'timed out'
      if (problem) this.#options.onAlarm?.(`${live?.ok ? '/readyz' : livePath}: ${problem}`)
    }
  }

  async #get(path: string): Promise<{ readonly ok: boolean; readonly text: string } | undefined> {
    try {
      const response = await fetch(`http://127.0.0.1:${this.#port}${path}`, {
        signal: AbortSignal.timeout(PROBE_TIMEOUT_MS),
      })
      return { ok: response.ok, text: await response.text() }
    } catch {
      return undefined
    }
  }

  #writeKubeconfig(port: number): string {
    const { folder, caFile, token } = this.#cluster
    const { name } = this
    const cluster = {
      server: `https://127.0.0.1:${port}`,
      'certificate-authority': caFile,
    }
    const config = {
      'current-context': name,
      clusters: [{ name, cluster }],
      users: [{ name, user: { token } }],
      contexts: [{ name, context: { cluster: name, user: name, namespace: 'ops' } }],
    }
    const file = join(folder, `${name}.kubeconfig`)
    writeFileSync(file, JSON.stringify(config))
    return file
  }
}
