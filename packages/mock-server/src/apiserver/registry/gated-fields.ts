import { isSet, type Fields } from '../resources/fields.ts'

/**
 * The fields that need a feature gate, by the gate's name in Kubernetes. A gate that core's `knownFeatures` does not
 * list is off in every version.
 *
 * A path is a list of field names, separated by dots. It continues in each item of a list. `a|b` selects both fields,
 * and `*` selects every value of an object.
 */
export type GatedFields = Readonly<Record<string, readonly string[]>>

const parsedPaths = new Map<string, readonly (readonly string[])[]>()

/**
 * Removes the fields whose gate is off, as kube-apiserver does. If the stored object already uses one of a gate's
 * fields, an update keeps them all, so that objects survive a return to an older version.
 */
export function dropGatedFields(
  gated: GatedFields,
  object: object | undefined,
  stored: object | undefined,
  enabled: (gate: string) => boolean,
): void {
  for (const gate in gated) {
    if (enabled(gate)) continue
    const used = findFields(object, gated[gate]!)
    if (used.length === 0 || findFields(stored, gated[gate]!).length > 0) continue
    for (const [parent, name] of used) delete parent[name]
  }
}

type FoundField = readonly [parent: Fields, name: string]

/** Returns the fields that are set at any of the paths. {@link GatedFields} describes a path. */
export function findFields(object: object | undefined, paths: readonly string[]): FoundField[] {
  const found: FoundField[] = []
  for (const path of paths) collect(object, parsedPaths.getOrInsertComputed(path, parsePath), 0, found)
  return found
}

function parsePath(path: string): string[][] {
  return path.split('.').map((step) => step.split('|'))
}

function collect(value: unknown, steps: readonly (readonly string[])[], depth: number, found: FoundField[]): void {
  if (typeof value !== 'object' || value === null) return
  if (Array.isArray(value)) {
    for (const item of value) collect(item, steps, depth, found)
    return
  }
  const parent = value as Fields
  const names = steps[depth]!
  for (const name of names[0] === '*' ? Object.keys(parent) : names) {
    if (depth < steps.length - 1) collect(parent[name], steps, depth + 1, found)
    else if (isSet(parent, name)) found.push([parent, name])
  }
}

/** Returns the gated fields of a struct that a kind has at `path`. */
export function gatedFieldsAt(path: string, gated: GatedFields): GatedFields {
  const entries = Object.entries(gated).map(([gate, paths]) => [gate, paths.map((rest) => `${path}.${rest}`)] as const)
  return Object.fromEntries(entries)
}
