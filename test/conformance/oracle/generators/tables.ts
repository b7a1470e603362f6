import type { Sources } from '../sources.ts'
import { listable } from './resources.ts'

const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io'

interface Column {
  readonly name: string
  readonly type: string
  readonly format: string
  readonly description: string
  readonly priority: number
}

/** The columns of every resource's Table, by its path. */
export async function tables(sources: Sources): Promise<Record<string, Column[]>> {
  const found: Record<string, Column[]> = {}
  for (const { path } of await listable(sources)) {
    const table = await sources.get<{ columnDefinitions: readonly Column[] }>(`${path}?limit=1`, TABLE)
    found[path] = [...table.columnDefinitions]
  }
  return found
}
