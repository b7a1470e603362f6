import type { KubeObject, SessionOptions } from '@freshread/client'
import type { Fault, RunContext } from '@freshread/mock-server/explore'

/** The resources that checks can read. */
export type Resource = 'configmaps' | 'secrets' | 'widgets'

/** The subset of the mock server's API that can also be implemented for a real server. */
export interface Cluster {
  fetch(path: string, init?: RequestInit): Promise<Response>
  load(objects: readonly Manifest[]): Promise<unknown>
  dump(resource: Resource): Promise<readonly KubeObject[]>
}

export interface Manifest extends KubeObject {
  apiVersion: string
  kind: string
}

export interface Context extends Pick<RunContext, 'fetch' | 'signal'> {
  /** The options of the program's session, if it has one. */
  readonly options: SessionOptions
}

/** A correct program and its checks. It cannot set the options that tune `explore()`. */
export interface Program {
  readonly name: string
  readonly setup: (cluster: Cluster) => Promise<unknown>
  readonly run: (context: Context) => Promise<unknown>
  readonly always?: (cluster: Cluster) => Promise<void>
  readonly eventually: (cluster: Cluster) => Promise<void>
  readonly others?: Readonly<Record<string, (cluster: Cluster) => Promise<unknown>>>
  /** Replaces the default faults, for a program that also tolerates the opt-in ones. */
  readonly faults?: readonly Fault[]
  /** A warning that `explore()` may print for this program. */
  readonly allowedWarning?: RegExp
}
