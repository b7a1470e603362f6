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
 * A function that synchronously sets up one part of the cluster. The informers, controllers and timers that it creates
 * stop when the cluster stops. A reset or restore stops the cluster and calls the function again, so a component must
 * recover its state from the API.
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
   * Returns the resource's shared informer, which covers all namespaces. Call this during set-up, so that the informer
   * syncs before any reconcile. Its store has the indexes `namespace` and `owner` (the uid of each owner). The pod
   * store also has the index `node`, which is `''` for an unscheduled pod.
   */
  informer<R extends ResourceName>(resource: R): Informer<ResourceTypes[R]>
  /**
   * Creates a controller that runs once all informers have synced. Add `owns()` or `watches()` for each resource that
   * the controller writes, so that a key is not reconciled again until the informers of those resources reflect the
   * writes.
   *
   * The reconcile function should let API errors propagate: a 404 or 409 is retried immediately, and other errors are
   * retried with backoff.
   */
  controller<T extends ApiObject>(options: ObjectControllerOptions<T>): Controller<T>
  recorder(source: EventRecorderOptions): EventRecorder
  /**
   * Makes `settled()` wait for work that runs outside a reconcile, and logs the error if the work fails. `work` must
   * not wait for a timer, because `settled()` would then hang under a fake clock.
   */
  track(description: string, work: Promise<unknown>): void
  /** Runs `task` after the informers have synced and before controllers start. */
  onStart(task: () => Promise<void>): void
  /** Runs `task` before the informers start, to create initial objects. The task is skipped after a restore. */
  onBootstrap(task: () => Promise<void>): void
}
