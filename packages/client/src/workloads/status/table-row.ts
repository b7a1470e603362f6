// A CRD's printer columns say where its status keeps a phase, also if no convention would find that field.
import { describeObject } from '../../api/apply/identity.ts'
import { KubeError } from '../../api/kube-error.ts'
import { acceptAs } from '../../api/resource/accept-as.ts'
import type { Table } from '../../api/resource/list-table.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { PROBE } from '../../api/transport/request/optional-read.ts'
import { objectPath } from '../../api/transport/request/paths.ts'
import { retryOperation } from '../../api/transport/retry/retry-operation.ts'
import { warnOnce } from '../../lib/warnings.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { Row } from './unready-status.ts'

const COLUMN = /^(ready|status|phase)$/i

/** Each wait has resource clients of its own, so an entry lasts for one wait. */
const withoutColumn = new WeakSet<ResourceClient>()

/** Reads the row that `kubectl get` shows for one custom resource. */
export class RowReader {
  readonly #resource: ResourceClient
  #wanted: KubeObject | undefined
  #last: Promise<Row> | undefined

  constructor(resource: ResourceClient) {
    this.#resource = resource
  }

  /** Reads the row unless it is known for this version. It can show a newer version. */
  read(object: KubeObject, signal: AbortSignal): Promise<Row> {
    this.#wanted = object
    // One read at a time keeps the rows in order, and serves all versions that arrived in the meantime.
    return (this.#last = Promise.resolve(this.#last).then((last) => this.#read(this.#wanted!, last, signal)))
  }

  async #read(object: KubeObject, last: Row | undefined, signal: AbortSignal): Promise<Row> {
    const resource = this.#resource
    const { name = '', resourceVersion } = object.metadata!
    if (last && last.object.metadata?.resourceVersion === resourceVersion) return { object, cells: last.cells }
    if (withoutColumn.has(resource)) return { object, cells: [] }
    const path = objectPath(resource, resource.namespace, name)
    const request = { method: 'GET', path, query: { includeObject: 'Object', ...PROBE }, accept: acceptAs('Table') }
    const table = await retryOperation(resource.client, { path, signal, forMs: Infinity }, (call) =>
      resource.client.request<Partial<Table> | undefined>(request, call),
    ).catch((error: unknown) => {
      if (!(error instanceof KubeError)) throw error
      // An object that is gone, or a server without Tables, leaves the row unknown.
      if (error.code === 404 || error.code === 406) return undefined
      const message = `waitForManifests could not read the row of ${describeObject(object)}, so it may accept that object too early. Allow the request, or return a boolean from "isReady": ${error.message}`
      return warnOnce(resource.client.session, 'unread row', message, object.kind)
    })
    const row = table?.rows?.[0]
    const cells = (table?.columnDefinitions ?? []).flatMap((column, at) =>
      COLUMN.test(column.name) ? { ...column, text: String(row?.cells?.[at] ?? '') } : [],
    )
    if (table && cells.length === 0) withoutColumn.add(resource)
    return { object: row?.object?.kind === object.kind ? row!.object : object, cells }
  }
}
