import type { Controller, Informer, KubeClient, ReconcileResult } from '@freshread/client'
import type { Clock } from '@freshread/core'
import type { ClusterOptions } from '../options.ts'
import type { EventRecorder, EventSource } from './event-recorder.ts'
import type { SharedInformers } from './informers.ts'
import type { ApiObject } from './objects.ts'
import type { Api, ResourceName, ResourceTypes } from './resources.ts'

/**
 * Sets up one part of the cluster, synchronously. Its informers, controllers and timers stop with the context. A reset
 * or restore stops the context and calls the function again, so a component must recover its state from the API.
 */
export type Component<Handle = void> = (context: ClusterContext) => Handle

export interface ControllerSpec<T extends ApiObject> {
  /** Identifies the controller when `settled()` times out. */
  readonly name: string
  readonly informer: Informer<T>
  /**
   * `object` is the informer's copy, which must not be mutated, or `undefined` once deleted. Let API errors propagate:
   * a 404 or 409 is retried without a timer, and others with backoff.
   */
  readonly reconcile: (object: T | undefined, key: string) => Promise<ReconcileResult | void>
  /** Skips a change in `informer` unless the object passes before or after it. */
  readonly filter?: (object: T) => boolean
  /** How many keys are reconciled at a time. Default 1. */
  readonly concurrency?: number
}

/** Everything that a component may use. */
export interface ClusterContext {
  readonly options: ClusterOptions
  /** Its timers are cancelled when the cluster stops. */
  readonly clock: Clock
  /** Aborts when the cluster stops. Requests fail from then on. */
  readonly signal: AbortSignal
  readonly client: KubeClient
  /** For resources that are only known at run time. */
  readonly informers: SharedInformers
  api<R extends ResourceName>(resource: R, namespace?: string): Api<ResourceTypes[R]>
  /**
   * The shared informer for all namespaces. Request it during set-up, so that it syncs before any reconcile. Indexes:
   * `namespace`, `owner` (the uid of each owner) and, for pods, `node` (`''` until scheduled).
   */
  informer<R extends ResourceName>(resource: R): Informer<ResourceTypes[R]>
  /**
   * Creates a controller that runs once all informers have synced. Add `owns()` or `watches()` for each resource that
   * it writes: a key is not reconciled again until those informers reflect the writes.
   */
  controller<T extends ApiObject>(spec: ControllerSpec<T>): Controller<T>
  recorder(source: EventSource): EventRecorder
  /** Keeps `settled()` waiting for work outside a reconcile, and logs its failure. It must not wait for a timer. */
  track(description: string, work: Promise<unknown>): void
  /** Runs `task` after the informers have synced and before controllers start. */
  onStart(task: () => Promise<void>): void
  /** Runs `task` before the informers start, to create initial objects. It is skipped after a restore. */
  onBootstrap(task: () => Promise<void>): void
}
