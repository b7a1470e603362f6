import components from '../../../data/schemas.json' with { type: 'json' }
import unservedKinds from '../../../data/unserved-kinds.json' with { type: 'json' }
import { resolveSchema, type RawSchema, type SchemaNode } from './schema-node.ts'

/** The component schemas of all built-in kinds, by name (`io.k8s.api.core.v1.Pod`). */
export function builtInSchemas(): Readonly<Record<string, RawSchema>> {
  return components as unknown as Readonly<Record<string, RawSchema>>
}

let kindSchemas: ReadonlyMap<string, SchemaNode> | undefined

/** Returns the schema of a built-in kind, or `undefined` if kube-apiserver's OpenAPI documents have none. */
export function schemaOfKind(group: string, version: string, kind: string): SchemaNode | undefined {
  kindSchemas ??= indexKinds()
  return kindSchemas.get(`${group}/${version}/${kind}`)
}

/** Whether kube-apiserver still recognizes this kind and API version, but no longer serves the version. */
export function isUnserved(apiVersion: string, kind: string): boolean {
  const unserved: Readonly<Record<string, readonly string[]>> = unservedKinds
  return Object.hasOwn(unserved, apiVersion) && unserved[apiVersion]!.includes(kind)
}

/** Whether Kubernetes has kinds in this group that it does not serve by default. */
export function hasUnservedKinds(group: string): boolean {
  return Object.keys(unservedKinds).some((apiVersion) => apiVersion.startsWith(`${group}/`))
}

function indexKinds(): ReadonlyMap<string, SchemaNode> {
  const index = new Map<string, SchemaNode>()
  for (const raw of Object.values(builtInSchemas())) {
    const kinds = raw['x-kubernetes-group-version-kind'] as
      | { group: string; version: string; kind: string }[]
      | undefined
    for (const gvk of kinds ?? []) {
      const key = `${gvk.group}/${gvk.version}/${gvk.kind}`
      if (!index.has(key)) index.set(key, resolveSchema(raw, builtInSchemas()))
    }
  }
  return index
}
