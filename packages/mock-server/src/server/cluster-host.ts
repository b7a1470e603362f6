import { messageOf, yieldMacrotask } from '@freshread/core/apiserver'
import type { KubeRequest } from '../apiserver/wire/message.ts'
import type { SettledOptions } from '../cluster/cluster.ts'
import type { ClusterHandles } from '../cluster/components.ts'
import type { ComponentManager } from '../cluster/framework/manager.ts'
import type { ContainerFunction, ImageDefinition } from '../cluster/kubelet/container-api.ts'
import type { ClusterOptions } from '../cluster/options.ts'
import type { CertificateAuthority } from '../lib/certificate-authority.ts'
import { printWarning } from '../lib/terminal.ts'
import { loopbackConnection } from './cluster-connection.ts'
import type { Components } from './components.ts'
import type { KubeServerOptions } from './options.ts'
import { checkForOtherClusters } from './other-clusters.ts'
import { settleWithControllers } from './settle-with-controllers.ts'

const DISABLED = 'The server has no simulated cluster; pass the option cluster: true, or the flag --cluster'
const MAX_TIMEOUT_MS = 2 ** 31 - 1
/** The longest time for which a client's update waits for the simulated controllers to become idle. */
const OVERTAKE_TIMEOUT_MS = 2000

/** Loads the simulated cluster on demand, and ties it to the server's lifecycle. */
export class ClusterHost {
  /** Whether the `cluster` option is on. If it is off, this host runs at most the garbage collector. */
  readonly enabled: boolean
  readonly #hasComponents: boolean
  readonly #parts: Components
  readonly #preset: KubeServerOptions['preset']
  readonly #isSeeded: boolean
  #options: ClusterOptions
  #signer: Promise<CertificateAuthority> | undefined
  #manager: ComponentManager | undefined
  #handles: ClusterHandles | undefined
  #ready: Promise<void> = Promise.resolve()
  #starting: Promise<void> | undefined
  /**
   * The storage's revision just after the nodes and add-ons were created. Restoring a snapshot from this revision or
   * later does not create them again.
   */
  #bootstrappedAt = Infinity
  readonly #closed = new AbortController()

  constructor(parts: Components, { cluster = false, controllers = [], preset, seed }: KubeServerOptions) {
    this.#parts = parts
    this.#preset = preset
    this.#isSeeded = seed !== undefined
    this.#options = typeof cluster === 'object' ? cluster : {}
    this.enabled = cluster !== false
    this.#hasComponents = this.enabled || controllers.includes('garbagecollector')
    if (this.#hasComponents) this.#holdClientsUntil(this.#start(true))
  }

  /**
   * A promise for the cluster's start, or `undefined` once the cluster has started. Client requests wait for this
   * promise, so that the first request finds a ready node. The promise never rejects.
   */
  get starting(): Promise<void> | undefined {
    return this.#starting
  }

  ready(): Promise<void> {
    return this.#ready
  }

  async handles(): Promise<ClusterHandles> {
    await this.#ready
    if (this.#isClosed) throw new Error('The server is closed')
    if (!this.#handles) throw new Error(DISABLED)
    return this.#handles
  }

  /** The CA that signs CertificateSigningRequests. It survives a reset. Undefined without a cluster, or outside Node. */
  async signer(): Promise<CertificateAuthority | undefined> {
    const crypto = globalThis.process?.getBuiltinModule?.('node:crypto')
    if (!this.enabled || crypto === undefined) return undefined
    return (this.#signer ??= import('../lib/certificate-authority.ts').then(
      ({ CertificateAuthority }) => new CertificateAuthority('freshread-signer-ca', crypto),
    ))
  }

  async registerImage(name: string, image: ContainerFunction | ImageDefinition): Promise<void> {
    const { kubelet } = await this.handles()
    kubelet.registerImage(name, image)
    // Add the image to the options too, because a reset creates a new kubelet from them.
    this.#options = { ...this.#options, images: { ...this.#options.images, [name]: image } }
  }

  async settled(options: SettledOptions = {}): Promise<void> {
    if (!this.#hasComponents) throw new Error(DISABLED)
    const { timeoutMs, skipDelays = true, controllers = [] } = options
    if (!(timeoutMs === undefined || timeoutMs > 0) || typeof skipDelays !== 'boolean') {
      throw new TypeError('settled: timeoutMs must be a number > 0, and skipDelays a boolean')
    }
    if (!Array.isArray(controllers) || !controllers.every((controller) => 'whenIdle' in Object(controller))) {
      throw new TypeError('settled: option "controllers" must be an array of Controller objects')
    }
    const limits = { timeoutMs: timeoutMs && Math.min(Math.ceil(timeoutMs), MAX_TIMEOUT_MS) }
    const settle = (): Promise<void> =>
      settleWithControllers(async () => this.#manager?.settled(limits), { ...limits, controllers, skipDelays })
    // Wait again if a reset has replaced the components in the meantime.
    for (let ready; ready !== this.#ready;) {
      await (ready = this.#ready)
      await (skipDelays ? this.#withoutDelays(settle) : settle())
    }
  }

  /**
   * Delays a client's PUT so that the simulated controllers can write first. The PUT can then get a 409 Conflict, as in
   * a real cluster. This happens only with the option `cluster.delays`. Returns a promise that the update must wait
   * for, or `undefined` if no wait is needed. The promise never rejects.
   */
  overtake({ method, path }: KubeRequest): Promise<void> | undefined {
    if (method !== 'PUT' || !this.#options.delays) return undefined
    const idle = async (): Promise<void> =>
      this.#manager?.settled({ giveUp: () => this.#hasStalledWatch(), timeoutMs: OVERTAKE_TIMEOUT_MS })
    return this.#handles?.delays.overtakeUpdate(path, idle).catch(() => {})
  }

  /**
   * Pauses reconciles during `work`. Otherwise controllers would act on a partly loaded dump, in which owners or their
   * dependents are still missing.
   */
  pausedDuring<T>(work: () => Promise<T>): Promise<T> {
    return this.#manager?.pausedDuring(work) ?? work()
  }

  /**
   * Stops the components while `work` replaces the storage's content, then starts new ones.
   *
   * @param revision the revision of the snapshot that `work` restores, if any
   */
  async restartAround(work: () => Promise<void>, revision = 0): Promise<void> {
    if (!this.#hasComponents) return work()
    const replaced = this.#stopAfter(this.#starting).then(work)
    const start = (): Promise<void> => this.#start(revision < this.#bootstrappedAt)
    this.#holdClientsUntil(replaced.then(start, start))
    await Promise.all([replaced, this.#ready])
  }

  close(): void {
    this.#closed.abort()
    this.#manager?.stop()
  }

  get #isClosed(): boolean {
    return this.#closed.signal.aborted
  }

  #withoutDelays(work: () => Promise<void>): Promise<void> {
    return this.#handles?.delays.skipDuring(work) ?? work()
  }

  /**
   * Whether a watch of the simulated controllers is frozen, lagging or failing. The controllers may then never become
   * idle, so clients must not wait for them.
   */
  #hasStalledWatch(): boolean {
    const { backend, registry } = this.#parts
    return this.#manager?.hasFailingWatch || registry.all().some((resource) => backend.cacheBacklog(resource))
  }

  async #stopAfter(starting: Promise<void> | undefined): Promise<void> {
    await starting
    this.#manager?.stop()
    // Let the stopped components' in-flight requests finish, so that they cannot write to the new storage.
    await yieldMacrotask()
  }

  #holdClientsUntil(started: Promise<void>): void {
    const ready = (this.#ready = started.catch((error: unknown) => {
      if (!this.#isClosed)
        throw new Error(`The simulated cluster failed to start: ${messageOf(error)}`, { cause: error })
    }))
    this.#starting = ready
      // Warn if the cluster fails to start. A program that never calls ready() would otherwise only see pods that stay
      // Pending.
      .catch((error: unknown) => printWarning(messageOf(error)))
      .then(() => {
        if (this.#ready === ready) this.#starting = undefined
      })
  }

  async #start(bootstrap: boolean): Promise<void> {
    const { backend } = this.#parts
    const [cluster] = await Promise.all([import('../cluster/index.ts'), backend.ready()])
    // A run with a `seed` must be repeatable, so import the containers' shell interpreter now instead of on first use.
    // An import takes a varying amount of real time, so a later import would change the order of writes between runs.
    if (this.#isSeeded && this.enabled) await cluster.loadShell()
    const isFirstStart = !this.#manager && !this.#isClosed
    if (isFirstStart && this.enabled && !backend.ownsStorage)
      await checkForOtherClusters(backend.kv, this.#closed.signal)
    if (this.#isClosed) return
    const isVisible = (): boolean => this.#options.visibleTraffic === true && !this.#starting
    const preset = this.#preset
    const options = preset === 'kind' ? cluster.kindClusterOptions(this.#options) : this.#options
    const manager = (this.#manager = new cluster.ComponentManager(loopbackConnection(this.#parts, isVisible), options))
    if (this.enabled) this.#handles = cluster.addClusterComponents(manager, { preset, signer: () => this.signer() })
    else cluster.addGarbageCollector(manager)
    const giveUp = (): boolean => this.#hasStalledWatch()
    const started = manager.start({ bootstrap })
    const settled = this.#withoutDelays(() => manager.settled({ giveUp, timeoutMs: MAX_TIMEOUT_MS }))
    await Promise.race([settled, started.then(() => settled)])
    if (bootstrap) this.#bootstrappedAt = backend.highestRevision || Infinity
  }
}
