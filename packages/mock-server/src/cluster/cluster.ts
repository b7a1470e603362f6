import type { ContainerFunction, CrashOptions, ImageDefinition } from './kubelet/container-api.ts'

/**
 * CPU and memory usage, as quantities (`250m`, `64Mi`) or numbers of cores and bytes. An omitted field keeps its
 * current value.
 */
export interface ResourceUsage {
  readonly cpu?: string | number
  readonly memory?: string | number
}

/** The CPU and memory usage of one container of a pod. */
export interface PodUsage extends ResourceUsage {
  /** The pod's namespace. Default: `default`. */
  readonly namespace?: string
  /** The container's name. Default: the pod's first container. */
  readonly container?: string
}

/** Selects the pods that match all given fields. */
export interface PodFilter {
  readonly name?: string
  /** The namespace of the pods. Default: all namespaces. */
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
   * Your own controllers to wait for. `settled()` resolves only when these controllers and the cluster are idle at the
   * same time.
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
 * The methods with which a test controls the simulated cluster. They reject with an error unless the server was created
 * with the `cluster` option.
 *
 * `reset()` and `control.restore()` restart the cluster's components, which then continue from the stored objects.
 * `control.restart()` leaves the components running. Controllers pause during `load()`, so a dump can list owners and
 * their dependents in any order.
 */
export interface Cluster {
  /**
   * Resolves when the cluster has nothing left to do before its next timer. It never advances a fake clock. It skips
   * the cluster's configured `delays` instead of waiting for them, unless `skipDelays` is false.
   *
   * It does not wait for I/O that a container function performs itself. If the server runs only the garbage collector
   * and no cluster, it waits for the garbage collector.
   *
   * A lagging watch cache slows the cluster down, because its controllers wait until they see their own writes.
   *
   * @param options `timeoutMs` is in real time. By default, the call times out after 60 s, or earlier if a frozen or
   * lagging watch cache blocks all progress for 3 s
   * @throws Error on timeout, listing what is still busy
   */
  settled(options?: SettledOptions): Promise<void>
  /**
   * Adds or replaces an image, for containers that start from now on. The image stays registered after a reset or
   * restore. To remove the registered behaviour, register `{}` under the same name. If the image has a built-in
   * simulation, such as nginx in the `kind` preset, registering `{}` restores that simulation.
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
   * The node's containers keep running, but logs, exec, attach and port-forward return 500, and the proxy returns 503.
   * A followed log ends without an error, and the other open streams break.
   *
   * The pods are evicted when their toleration expires, by default after 300 s. They stay `Terminating` until you add
   * the `node.kubernetes.io/out-of-service` taint or call {@link recoverNode}.
   */
  failNode(name: string): Promise<void>
  /** Makes a failed node and its remaining pods ready again. */
  recoverNode(name: string): Promise<void>
  /**
   * Sets the usage that `metrics.k8s.io` reports for a container. By default, a container's usage equals its resource
   * requests, or `1m` of CPU and `1Mi` of memory if it has no requests.
   *
   * This method writes the pod's annotation `usage.freshread.dev/CONTAINER`, which you can also set yourself, as in
   * `cpu=250m,memory=64Mi`. The metrics API ignores an invalid annotation and reports it in a `Warning` header.
   */
  setPodUsage(name: string, usage: PodUsage): Promise<void>
  /**
   * Sets the usage that `metrics.k8s.io` reports for a node, in place of the sum of its pods.
   *
   * This method writes the node's annotation `usage.freshread.dev/node`, in the format of {@link setPodUsage}.
   */
  setNodeUsage(name: string, usage: ResourceUsage): Promise<void>
}
