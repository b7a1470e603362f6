import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { request, type IncomingMessage } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { built } from './build.ts'
import { adminKubeconfig, startControllers, stopControllers } from './controllers.ts'
import { runFolder } from './files.ts'
import { isRunning, lastOutput, start, stop, type Started } from './processes.ts'
import { defaultPort, RealServer, type RealServerOptions } from './real-server.ts'

export interface StandInNodeOptions extends RealServerOptions {
  /** Whether the node translates protocol v5 itself, as from 1.36. If not, kube-apiserver does. Default: true. */
  readonly webSockets?: boolean
  /** Also runs kube-controller-manager and kube-scheduler. Without them, pods need `nodeName`. Default: false. */
  readonly controllers?: boolean
}

export interface NodeFaults {
  /** Added to new timestamps in logs and container statuses. */
  readonly clockOffsetMs?: number
  /** Delays each pod status. Logs and exec use the node's current state. */
  readonly statusDelayMs?: number
  /** New requests that follow a log receive its existing lines, and then "failed to create fsnotify watcher". */
  readonly failLogWatchers?: boolean
}

const STARTUP_MS = 120_000
/** Extends the grace period, because the node renews no Lease and would otherwise be marked as unreachable. */
const MANAGER_FLAGS = ['--node-monitor-grace-period=24h']

/**
 * A real kube-apiserver with one node, which serves logs, exec and attach with upstream's code. Containers are local
 * processes without isolation. Everything runs until `stop()`, and any instance with the same port controls it.
 */
export class StandInNode {
  /** The Node's name, for a pod's `spec.nodeName`. */
  readonly name: string = 'stand-in'
  readonly server: RealServer
  /** The path of an admin's kubeconfig for `server.secureBase`. `server.base` does not forward WebSockets. */
  readonly kubeconfig: string
  readonly #process: Started
  readonly #controlSocket: string
  readonly #certificate: string
  readonly #flags: readonly string[]
  readonly #hasControllers: boolean

  constructor(options: StandInNodeOptions = {}) {
    const { port = defaultPort, webSockets = true, controllers = false, flags = [] } = options
    const folder = join(runFolder(port), 'node')
    const certs = join(runFolder(port), 'certs')
    this.#process = { folder, name: 'stand-in-node' }
    this.#controlSocket = join(folder, 'control.sock')
    this.#hasControllers = controllers
    // kube-apiserver generates this serving certificate. It also presents it to the node, which accepts no other.
    this.#certificate = join(certs, 'apiserver.crt')
    this.kubeconfig = join(folder, 'admin.kubeconfig')
    this.server = new RealServer({
      ...options,
      flags: [
        `--kubelet-client-certificate=${this.#certificate}`,
        `--kubelet-client-key=${join(certs, 'apiserver.key')}`,
        ...flags,
      ],
    })
    this.#flags = [
      `-name=${this.name}`,
      `-port=${port + 6}`,
      `-kubeconfig=${this.kubeconfig}`,
      `-client-cert=${this.#certificate}`,
      `-websockets=${webSockets}`,
    ]
  }

  /**
   * Starts an empty server and the node, after stopping earlier instances on the same ports. Resolves when pods can
   * run.
   */
  async start(): Promise<void> {
    const program = built('stand-in-node')
    const { folder } = this.#process
    await this.stop()
    await this.server.start()
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder, { mode: 0o700 })
    const cluster = { server: this.server.secureBase, 'certificate-authority': this.#certificate }
    writeFileSync(this.kubeconfig, adminKubeconfig(cluster))
    start(this.#process, program, this.#flags)
    await this.#waitFor('the node to register', () => existsSync(this.#controlSocket))
    if (!this.#hasControllers) return
    await startControllers(cluster, folder, MANAGER_FLAGS)
    await this.#waitFor('the controllers to remove the not-ready taint', () => this.#isSchedulable())
  }

  /** Stops the controllers, the node with its containers, and the server. */
  async stop(): Promise<void> {
    await stopControllers(this.#process.folder)
    await stop(this.#process)
    await this.server.stop()
  }

  /** Drops the kubelet's connections. Containers keep running and logging, but none is started, stopped or reported. */
  killKubelet(): Promise<void> {
    return this.control('kill-kubelet')
  }

  startKubelet(): Promise<void> {
    return this.control('start-kubelet')
  }

  /** Replaces all faults, so `{}` clears them. */
  setFaults(faults: NodeFaults): Promise<void> {
    return this.control('faults', JSON.stringify(faults))
  }

  /** Starts a new log file for a running container. New requests cannot read the earlier lines. */
  rotateLog(namespace: string, pod: string, container: string): Promise<void> {
    return this.control(`rotate-log/${namespace}/${pod}/${container}`)
  }

  /** Calls a route of `server/node/control.go`. */
  async control(route: string, body?: string): Promise<void> {
    const options = { socketPath: this.#controlSocket, method: 'POST', path: `/${route}`, agent: false }
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(options, resolve).on('error', reject).end(body)
    })
    const message = await text(response)
    if (response.statusCode !== 200) throw new Error(`The node rejected ${route}: ${message.trim()}`)
  }

  async #isSchedulable(): Promise<boolean> {
    const response = await fetch(`${this.server.base}/api/v1/nodes/${this.name}`)
    const { spec } = (await response.json()) as { spec: { taints?: unknown } }
    return spec.taints === undefined
  }

  async #waitFor(description: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
    const deadline = Date.now() + STARTUP_MS
    while (!(await isDone())) {
      if (!isRunning(this.#process)) throw new Error(`The node exited:\n${lastOutput(this.#process)}`)
      if (Date.now() > deadline) throw new Error(`Timed out waiting for ${description}; see ${this.#process.folder}`)
      await sleep(200)
    }
  }
}
