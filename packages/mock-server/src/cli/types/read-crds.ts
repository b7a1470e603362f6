import { isDeepStrictEqual } from 'node:util'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'
import { createKubeServer } from '../../server/kube-server.ts'
import { type Entry, type LoadInput, readEntries } from '../../server/load/source.ts'
import { withoutUnusedFields } from './unused-fields.ts'

/**
 * Reads the CRDs in the input, removes the fields that do not affect types, and validates the rest as the API server
 * would. The result is sorted by name.
 */
export async function readCrds(
  input: LoadInput,
  onWarning: (message: string) => void,
): Promise<CustomResourceDefinition[]> {
  const entries = await readEntries(input, { onWarning })
  const crds = distinct(
    entries
      .filter(({ object }) => object.kind === 'CustomResourceDefinition')
      .map((entry) => ({ ...entry, object: withoutUnusedFields(entry.object) })),
  )
  if (crds.length === 0) {
    const found = [...new Set(entries.map(({ object }) => object.kind))].join(', ') || 'no objects'
    throw new Error(`types: the input has no CustomResourceDefinition (found ${found}); pass the manifest of the CRD`)
  }
  for (const { file, warnings } of crds) for (const warning of warnings) onWarning(`${file}: ${warning}`)
  const server = createKubeServer()
  try {
    const stored = await server.load(
      crds.map(({ object }) => object),
      { onWarning },
    )
    return stored.toSorted((a, b) => (a.metadata!.name! < b.metadata!.name! ? -1 : 1))
  } finally {
    await server.close()
  }
}

function distinct(crds: readonly Entry[]): Entry[] {
  const byName = new Map<string | undefined, Entry>()
  for (const crd of crds) {
    const name = crd.object.metadata?.name
    const other = byName.get(name)
    if (other && !isDeepStrictEqual(other.object['spec'], crd.object['spec'])) {
      throw new Error(`types: CRD ${name} differs between ${other.file} and ${crd.file}; pass only one of them`)
    }
    byName.set(name, crd)
  }
  return [...byName.values()]
}
