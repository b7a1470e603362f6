// The operator that the bugs are planted in. It manages the Database `db`, and ConfigMaps stand for its children.
import { Controller, Informer, isNotFound, KubeClient, KubeError, LeaderElector } from '@freshread/client'
import type { KubeObject, ObjectMeta, ReconcileResult, ResourceClient } from '@freshread/client'
import type { RunContext } from '@freshread/mock-server/explore'

export interface Database extends KubeObject {
  metadata: ObjectMeta
  spec: { size: string }
  status?: Record<string, string | number>
}

export interface Child extends KubeObject {
  metadata: ObjectMeta
  data?: Record<string, string>
}

export const FINALIZER = 'example.com/clean-up'

/** The API calls that operators and users share. */
export class Api {
  readonly kube: KubeClient
  readonly databases: ResourceClient<Database>
  readonly children: ResourceClient<Child>
  readonly #fetch: RunContext['fetch']

  constructor({ fetch }: Pick<RunContext, 'fetch'>) {
    this.#fetch = fetch
    this.kube = new KubeClient({ baseURL: 'http://cluster', fetch })
    this.databases = this.kube.resource<Database>('example.com/v1', 'databases', { namespace: 'default' })
    this.children = this.kube.resource<Child>('v1', 'configmaps', { namespace: 'default' })
  }

  getChild(name: string): Promise<Child | undefined> {
    return this.children.get(name).catch(ignoreNotFound)
  }

  async ensureChild(owner: Database, name: string, data: Record<string, string> = {}): Promise<void> {
    if (!(await this.getChild(name))) await this.children.create(childOf(owner, { name }, data))
  }

  async deleteChild(name: string): Promise<void> {
    await this.children.delete(name).catch(ignoreNotFound)
  }

  async addFinalizer(database: Database): Promise<void> {
    const { finalizers = [] } = database.metadata
    if (!finalizers.includes(FINALIZER)) await this.#setFinalizers(database, [...finalizers, FINALIZER])
  }

  async removeFinalizer(database: Database): Promise<void> {
    const others = database.metadata.finalizers?.filter((name) => name !== FINALIZER)
    await this.#setFinalizers(database, others ?? [])
  }

  /** Writes only if a field differs. */
  async setStatus(database: Database, status: NonNullable<Database['status']>): Promise<void> {
    if (Object.entries(status).every(([field, value]) => database.status?.[field] === value)) return
    await this.databases.status.patch('db', { metadata: { uid: database.metadata.uid! }, status })
  }

  /** Reads without the session, so that the result can be as stale as a client-go lister's. */
  async listStale<T extends KubeObject>({ apiVersion, name }: ResourceClient<T>): Promise<T[]> {
    const root = apiVersion === 'v1' ? 'api' : 'apis'
    const response = await this.#fetch(`/${root}/${apiVersion}/namespaces/default/${name}?resourceVersion=0`)
    if (!response.ok) throw new Error(`Failed to list ${name}: ${response.status}`)
    return ((await response.json()) as { items: T[] }).items
  }

  async #setFinalizers({ metadata }: Database, finalizers: string[]): Promise<void> {
    await this.databases.patch('db', { metadata: { resourceVersion: metadata.resourceVersion!, finalizers } })
  }
}

export function childOf(owner: Database, metadata: ObjectMeta, data: Record<string, string> = {}): Child {
  const reference = { apiVersion: 'example.com/v1', kind: 'Database', name: 'db', uid: owner.metadata.uid! }
  return { metadata: { ...metadata, ownerReferences: [{ ...reference, controller: true }] }, data }
}

export function ignoreNotFound(error: unknown): undefined {
  if (!isNotFound(error)) throw error
}

export function isAlreadyExists(error: unknown): boolean {
  return error instanceof KubeError && error.reason === 'AlreadyExists'
}

export interface OperatorOptions {
  readonly reconcile: (database: Database, api: Api) => Promise<ReconcileResult | void>
  /** Called instead of `reconcile` when the Database is gone. */
  readonly onDeleted?: (api: Api) => Promise<void>
  /** @default true */
  readonly watchesChildren?: boolean
  readonly electsLeader?: boolean
}

/** Returns a long-running program with informers and a work queue. */
export function operator(options: OperatorOptions): (context: RunContext) => Promise<void> {
  const { reconcile, onDeleted, watchesChildren = true, electsLeader = false } = options
  const control = (api: Api, signal: AbortSignal): Promise<void> => {
    const controller = new Controller({
      for: new Informer(api.databases),
      reconcile: (database) => reconcile(database, api),
      reconcileMissing: async () => onDeleted?.(api),
    })
    if (watchesChildren) controller.owns(new Informer(api.children))
    return controller.run({ signal })
  }
  return async ({ fetch, signal }) => {
    const api = new Api({ fetch })
    if (!electsLeader) return control(api, signal)
    const leases = api.kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
    const elector = new LeaderElector(leases, { name: 'operator', identity: 'pod-1' })
    while (!signal.aborted) await elector.run((leading) => control(api, leading), { signal })
  }
}
