// A CRD's printer columns say where its status keeps a phase, also if no convention would find that field.
import { describeObject } from '../../api/apply/identity.ts'
import { KubeError } from '../../api/kube-error.ts'
import { acceptAs } from '../../api/resource/accept-as.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { PROBE } from '../../api/transport/request/optional-read.ts'
import { objectPath } from '../../api/transport/request/paths.ts'
import { retryOperation } from '../../api/transport/retry/retry-operation.ts'
import { warnOnce } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type Cell, describeCells } from './unready-status.ts'

interface Table {
  readonly columnDefinitions?: readonly Omit<Cell, 'text'>[]
  readonly rows?: readonly {
    readonly cells?: readonly (string | number | boolean | null)[]
    readonly object?: KubeObject
  }[]
}

const COLUMN = /^(ready|status|phase)$/i

/** Each wait has resource clients of its own, so an entry lasts for one wait. */
const withoutColumn = new WeakSet<ResourceClient>()

/** The row that `kubectl get` shows for one custom resource. */
export class TableRow {
  /** What the last row said against the object's readiness. It holds for a newer version until that row is read. */
  sign: string | undefined
  readonly #resource: ResourceClient
  #shown: KubeObject | undefined
  #wanted: KubeObject | undefined
  #reads: Promise<KubeObject> = Promise.resolve({})

  constructor(resource: ResourceClient) {
    this.#resource = resource
  }

  /** Reads the row unless it is known for this version. Resolves to the object that it shows, which can be newer. */
  read(object: KubeObject, signal: AbortSignal): Promise<KubeObject> {
    this.#wanted = object
    // One read at a time keeps the rows in order, and serves all versions that arrived in the meantime.
    return (this.#reads = this.#reads.then(() => this.#read(this.#wanted!, signal)))
  }

  async #read(object: KubeObject, signal: AbortSignal): Promise<KubeObject> {
    const resource = this.#resource
    const { name = '', resourceVersion } = object.metadata!
    const isKnown = this.#shown && this.#shown.metadata?.resourceVersion === resourceVersion
    if (isKnown || withoutColumn.has(resource)) return object
    const path = objectPath(resource, resource.namespace, name)
    const request = { method: 'GET', path, query: { includeObject: 'Object', ...PROBE }, accept: acceptAs('Table') }
    const table = await retryOperation(resource.client, { path, signal, forMs: Infinity }, (call) =>
      resource.client.request<Table | undefined>(request, call),
    ).catch((error: unknown) => {
      if (!(error instanceof KubeError)) throw error
      // An object that is gone, or a server without Tables, leaves the row unknown.
      if (error.code === 404 || error.code === 406) return undefined
      const message = `FreshRead: waitForManifests could not read the row of ${describeObject(object)}, so it may accept that object too early. Allow the request, or return a boolean from "isReady": ${error.message}`
      return warnOnce(resource.client.session, 'unread row', message, object.kind)
    })
    const row = table?.rows?.[0]
    const cells = (table?.columnDefinitions ?? []).flatMap((column, at) =>
      COLUMN.test(column.name) ? { ...column, text: String(row?.cells?.[at] ?? '') } : [],
    )
    if (table && cells.length === 0) withoutColumn.add(resource)
    this.#shown = row?.object?.kind === object.kind ? row!.object! : object
    this.sign = describeCells(cells, this.#shown)
    return this.#shown
  }
}
