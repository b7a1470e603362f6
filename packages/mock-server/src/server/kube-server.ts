import type { KubeObject } from '@freshread/core'
import type { AuditLog } from '../apiserver/filters/audit/audit-log.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { clusterControls } from './cluster-controls.ts'
import type { Control } from '../control/control.ts'
import { controlOverHttp } from '../control/http.ts'
import type { Journal } from '../control/journal.ts'
import { fetchFrom } from '../hosts/fetch.ts'
import type { LoadOptions } from './load/load.ts'
import type { LoadInput } from './load/source.ts'
import { checkOptions, type KubeServerOptions } from './options.ts'
import { Server } from './server.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'

export type { KubeServerOptions } from './options.ts'

/** A Kubernetes API server in memory. */
export interface KubeServer {
  /** Answers one request; never rejects. Everything else is built on this. */
  handle(request: KubeRequest): Promise<KubeResponse>
  /** The same for the platform's fetch; the URL's host plays no role. */
  fetch(input: Request | string | URL, init?: RequestInit): Promise<Response>
  /** Answers a request below `/_freshread/`; whether it may come is the host's business. */
  handleControl(request: KubeRequest): Promise<KubeResponse>
  /** Makes the server lag, fail and restart. */
  readonly control: Control
  /** Controls the simulated cluster of the `cluster` option. */
  readonly cluster: Cluster
  /** What was asked and how it was served. */
  readonly journal: Journal
  /** A bearer token of the cluster's admin, for clients that have no credentials of their own. */
  readonly adminToken: string
  /** The audit log, where the option `audit` asks for one. */
  readonly audit: AuditLog
  /**
   * Loads YAML or JSON text, objects, files, directories or globs, and returns the stored objects. Objects with a uid
   * are restored as they are; others go through admission. Existing objects are replaced and missing namespaces created.
   *
   * @throws TypeError for unreadable input; a `LoadError` that lists every rejected object
   */
  load(input: LoadInput, options?: LoadOptions): Promise<readonly KubeObject[]>
  /** All objects as they are stored, or those of one resource (`pods`, `deployments.apps`). */
  dump(resource?: string): Promise<readonly KubeObject[]>
  /** Metrics in Prometheus' text format. */
  metrics(): string
  /** Makes the server as new, see {@link Control.reset}. */
  reset(): Promise<void>
  /** Resolves when the server is ready; requests wait for that by themselves. */
  ready(): Promise<void>
  /**
   * Calls back at each restart and reset, when the connections of clients are to end; hosts that have some need it.
   * Answers the function that ends that.
   */
  onRestart(listener: () => void): () => void
  /** Ends open watches and timers, and the storage if it is the server's own. Idempotent. */
  close(): Promise<void>
}

/**
 * Makes a Kubernetes API server: a function that answers requests, with a watch cache over a storage. Give its
 * `fetch` to MSW, or put it on a port with `serve` of `@freshread/mock-server/http`.
 *
 * @throws TypeError when an option is wrong
 */
export function createKubeServer(options: KubeServerOptions = {}): KubeServer {
  checkOptions(options)
  return kubeServerOver(new Server(options))
}

/** What users hold of a server. */
export function kubeServerOver(server: Server): KubeServer {
  // Plain functions, so that hosts may put the server behind an object of their own.
  const api: KubeServer = {
    handle: (request) => server.handle(request),
    fetch: (input: Request | string | URL, init?: RequestInit) => fetchFrom(api, input, init),
    handleControl: controlOverHttp(server),
    control: server.control,
    cluster: clusterControls(server.cluster),
    journal: server.journal,
    adminToken: server.adminToken,
    audit: server.audit,
    load: (input, options) => server.load(input, options),
    dump: (resource) => server.dump(resource),
    metrics: () => server.metricsText(),
    reset: () => server.control.reset(),
    ready: () => server.ready(),
    onRestart: (listener) => server.onRestart(listener),
    close: () => server.close(),
  }
  return api
}
