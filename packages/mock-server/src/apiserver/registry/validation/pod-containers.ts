import { listAt, type Fields } from '../../resources/fields.ts'

interface PlacedContainer {
  readonly container: Fields
  readonly at: string
}

/** Returns all containers of a pod spec, each with its field path (`podutil.VisitContainersWithPath`). */
export function containersOf(path: string, spec: Fields): readonly PlacedContainer[] {
  const found: PlacedContainer[] = []
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'])
    listAt(spec, list).forEach((container, i) => found.push({ container, at: `${path}.${list}[${i}]` }))
  return found
}
