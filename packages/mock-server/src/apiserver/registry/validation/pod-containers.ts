import { listAt, type Fields } from '../../resources/fields.ts'

interface PlacedContainer {
  readonly container: Fields
  readonly at: string
}

/** All containers of a pod whose spec is at `path`, each with where it is (`podutil.VisitContainersWithPath`). */
export function containersOf(path: string, spec: Fields): readonly PlacedContainer[] {
  const found: PlacedContainer[] = []
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'])
    listAt(spec, list).forEach((container, i) => found.push({ container, at: `${path}.${list}[${i}]` }))
  return found
}
