import type {
  Controller,
  EventRecorder,
  EventRecorderOptions,
  Informer,
  KubeClient,
  ObjectControllerOptions,
} from '@freshread/client'
import type { Clock } from '@freshread/core'
import type { ClusterOptions } from '../options.ts'
import type { SharedInformers } from './informers.ts'
import type { ApiObject } from './objects.ts'
import type { Api, ResourceName, ResourceTypes } from './resources.ts'

/**
 * Sets up one part of the cluster, synchronously. Its informers, controllers and timers stop with the context. A reset
 * or restore stops the context and calls the function again, so a component must recover its state from the API.
 */
export type Component<Handle = void> = (context: ClusterContext) => Handle

/** The clients, informers and lifecycle hooks that are available to a component. */
export interface ClusterContext {
  readonly options: ClusterOptions
  /** The server's clock. Timers created through it are cancelled when the cluster stops. */
  readonly clock: Clock
  /** Aborts when the cluster stops. Requests fail from then on. */
  readonly signal: AbortSignal
  readonly client: KubeClient
  /** Provides informers for resources that are only known at run time. */
  readonly informers: SharedInformers
  api<R extends ResourceName>(resource: R, namespace?: string): Api<ResourceTypes[R]>
  /**
   * The shared informer for all namespaces. Request it during set-up, so that it syncs before any reconcile. Indexes:
   * `namespace`, `owner` (the uid of each owner) and, for pods, `node` (`''` until scheduled).
   */
  informer<R extends ResourceName>(resource: R): Informer<ResourceTypes[R]>
  /**
   * Creates a controller that runs once all informers have synced. Add `owns()` or `watches()` for each resource that
   * it writes, so that a key is not reconciled again until those informers reflect the writes. Let API errors
   * propagate: a 404 or 409 is retried immediately, and other errors are retried with backoff.
   */
  controller<T extends ApiObject>(options: ObjectControllerOptions<T>): Controller<T>
  recorder(source: EventRecorderOptions): EventRecorder
  /**
   * Makes `settled()` wait for work that runs outside a reconcile, and logs its failure. `work` must not wait for a
   * timer.
   */
  track(description: string, work: Promise<unknown>): void
  /** Runs `task` after the informers have synced and before controllers start. */
  onStart(task: () => Promise<void>): void
  /** Runs `task` before the informers start, to create initial objects. It is skipped after a restore. */
  onBootstrap(task: () => Promise<void>): void
}
