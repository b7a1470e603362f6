import type { ContainerFunction, CrashOptions, ImageDefinition } from './kubelet/container-api.ts'

/** CPU and memory usage, as quantities (`250m`, `64Mi`) or numbers of cores and bytes. Omitted values are unchanged. */
export interface ResourceUsage {
  readonly cpu?: string | number
  readonly memory?: string | number
}

/** The usage of one container. */
export interface PodUsage extends ResourceUsage {
  /** Default `default`. */
  readonly namespace?: string
  /** Default: the pod's first container. */
  readonly container?: string
}

/** Selects the pods that match all given fields. */
export interface PodFilter {
  readonly name?: string
  /** Default: every namespace. */
  readonly namespace?: string
  /** A label selector, such as `app=web`. */
  readonly labelSelector?: string
}

/** The part of the client's `Controller` that `settled()` uses. */
export interface SettledController {
  whenIdle(options: { readonly signal: AbortSignal; readonly skipDelays: boolean }): Promise<void>
  isReady(): boolean
  inspect(): { readonly name: string }
  pendingKeys(): string[]
  on(event: 'finished', listener: () => void): unknown
  off(event: 'finished', listener: () => void): unknown
}

/** Options of `cluster.settled()`. */
export interface SettledOptions {
  readonly timeoutMs?: number
  readonly skipDelays?: boolean
  /**
   * Your own controllers, which must be idle at the same time as the cluster.
   *
   * @example
   * ```ts
   * await websites.create(website)
   * await server.cluster.settled({ controllers: [controller] })
   * ```
   */
  readonly controllers?: readonly SettledController[]
}

/**
 * Test controls of the simulated cluster. They reject unless the server has the `cluster` option.
 *
 * `reset()` and `control.restore()` restart the cluster's components, which then continue from the stored objects.
 * `control.restart()` leaves the components running. Controllers pause during `load()`, so a dump can list owners and
 * their dependents in any order.
 */
export interface Cluster {
  /**
   * Resolves when the cluster has nothing left to do before its next timer. It never advances a fake clock.
   * It skips the `delays` of the cluster, unless `skipDelays` is false.
   *
   * It does not wait for a container function's own I/O. It also waits for a garbage collector that runs without the
   * rest of the cluster.
   *
   * A lagging watch cache slows the cluster down, because its controllers wait until they see their own writes.
   *
   * @param options `timeoutMs` is in real time. Default: 60 s, or 3 s without progress while a cache holds back changes
   * @throws Error on timeout, listing what is still busy
   */
  settled(options?: SettledOptions): Promise<void>
  /**
   * Adds or replaces an image, for containers that start from now on. It stays registered after a reset or restore. To
   * remove its behaviour, register `{}` under the same name. That restores a preset's simulation of it, if any.
   */
  registerImage(name: string, image: ContainerFunction | ImageDefinition): Promise<void>
  /** Terminates a running container immediately. The pod's restart policy decides whether it restarts. */
  crashContainer(pod: string, options?: CrashOptions): Promise<void>
  /**
   * Keeps matching pods, including future ones, in ContainerCreating unless they have already started. A reset or
   * restore releases all pods.
   *
   * @example
   * ```ts
   * await server.cluster.holdPods({ labelSelector: 'app=web' })
   * // Create the Deployment, and check that the UI shows it as starting.
   * await server.cluster.releasePods()
   * ```
   */
  holdPods(filter?: PodFilter): Promise<void>
  /** Releases the matching pods from `holdPods()`, so that they can start. Default: all pods. */
  releasePods(filter?: PodFilter): Promise<void>
  /**
   * Makes a node unreachable. Its status becomes `Unknown`, it is tainted, and its pods become unready. This happens at
   * once, whereas a real cluster takes 50 s to notice.
   *
   * Its containers keep running, but logs, exec, attach and port-forward return 500, and the proxy returns 503. A
   * followed log ends without an error, and the other open streams break.
   *
   * The pods are evicted when their toleration expires, by default after 300 s. They stay `Terminating` until you add
   * the `node.kubernetes.io/out-of-service` taint or call {@link recoverNode}.
   */
  failNode(name: string): Promise<void>
  /** Makes a failed node and its remaining pods ready again. */
  recoverNode(name: string): Promise<void>
  /**
   * Sets the usage that `metrics.k8s.io` reports for a container. By default, that is its requests, or `1m` of CPU and
   * `1Mi` of memory if it has none.
   *
   * It writes the pod's annotation `usage.freshread.dev/CONTAINER`, which you can also set yourself, as in
   * `cpu=250m,memory=64Mi`. An invalid one is ignored with a `Warning` header.
   */
  setPodUsage(name: string, usage: PodUsage): Promise<void>
  /**
   * Sets the usage that `metrics.k8s.io` reports for a node, in place of the sum of its pods.
   *
   * It writes the node's annotation `usage.freshread.dev/node`, in the format of {@link setPodUsage}.
   */
  setNodeUsage(name: string, usage: ResourceUsage): Promise<void>
}
