import { delay, systemClock } from '@freshread/core'
import { batch, signal, type Signal } from '@preact/signals'
import type { Cluster } from '../cluster.ts'

/** A column as the server's Table defines it. */
export interface TableColumn {
  readonly name: string
  readonly type: string
  /** Columns with a priority above 0 appear only in wide output. */
  readonly priority: number
}

/** An object as the server's Table shows it. */
export interface TableRow {
  readonly cells: readonly unknown[]
  readonly object: {
    readonly metadata: { readonly name: string; readonly namespace?: string; readonly resourceVersion: string }
  }
  /** Whether the row came from a watch event, and so is highlighted. */
  readonly isHighlighted?: true
}

interface Table {
  readonly columnDefinitions?: readonly TableColumn[]
  readonly metadata?: { readonly resourceVersion?: string }
  readonly rows?: readonly TableRow[]
}

interface TableEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR'
  readonly object: Table
}

const HEADERS = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' }
const RETRY_MS = 500
/** How long changes are batched before rendering, in milliseconds. */
const GATHER_MS = 100

/** A resource's objects as Table rows. They are listed and watched from the cache, so they can be stale. */
export class ObjectTable {
  readonly columns: Signal<readonly TableColumn[]> = signal([])
  readonly rows: Signal<readonly TableRow[]> = signal([])
  readonly isLoaded: Signal<boolean> = signal(false)
  readonly #rows = new Map<string, TableRow>()
  #isGathering = false

  /** Lists and watches until the signal aborts. */
  async follow(
    cluster: Cluster,
    { path, fieldSelector = '' }: { readonly path: string; readonly fieldSelector?: string },
    aborted: AbortSignal,
  ): Promise<void> {
    const url = `${path}?${new URLSearchParams({ fieldSelector })}`
    while (!aborted.aborted) {
      try {
        const options = { headers: HEADERS, signal: aborted }
        const table = (await (await cluster.unseen(`${url}&resourceVersion=0`, options)).json()) as Table
        this.#fill(table)
        const from = table.metadata!.resourceVersion
        const watch = cluster.watchTable<TableEvent>(`${url}&watch=true&resourceVersion=${from}`, aborted)
        for await (const event of watch) {
          if (event.type === 'ERROR') break
          this.#apply(event)
        }
      } catch {
        // The next list recovers from any failure.
      }
      await delay(systemClock, RETRY_MS)
    }
  }

  #fill({ columnDefinitions = [], rows = [] }: Table): void {
    this.#rows.clear()
    for (const row of rows) this.#rows.set(keyOf(row), row)
    batch(() => {
      this.columns.value = columnDefinitions
      this.rows.value = rows
      this.isLoaded.value = true
    })
  }

  #apply({ type, object }: TableEvent): void {
    if (type === 'BOOKMARK') return
    for (const row of object.rows ?? []) {
      if (type === 'DELETED') this.#rows.delete(keyOf(row))
      else this.#rows.set(keyOf(row), { ...row, isHighlighted: true })
    }
    if (this.#isGathering) return
    this.#isGathering = true
    setTimeout(() => {
      this.#isGathering = false
      const keys = [...this.#rows.keys()].sort()
      this.rows.value = keys.map((key) => this.#rows.get(key)!)
    }, GATHER_MS)
  }
}

/** A row's `namespace/name`, which sorts in list order. */
export function keyOf({ object: { metadata } }: TableRow): string {
  return `${metadata.namespace ?? ''}/${metadata.name}`
}
