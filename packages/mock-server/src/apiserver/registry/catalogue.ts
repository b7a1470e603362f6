import columnsByPath from '../../../data/tables.json' with { type: 'json' }
import resourceLists from '../../../data/resources.json' with { type: 'json' }
import type { Resource, SubresourceInfo, TableColumn, TablePrinter } from '../resources/resource.ts'
import type { Strategy } from '../resources/strategy.ts'
import { schemaOfKind } from '../../lib/schema/built-in.ts'
import type { SchemaNode } from '../../lib/schema/schema-node.ts'
import { builtInKinds } from './index.ts'
import type { ApiResource, Conversion, KindRecord } from './kind.ts'
import { printerOf } from './printer-of.ts'
import { strategyOf } from './strategy-of.ts'
import { groupVersion } from '../resources/group-version.ts'
import type { FeatureName } from '@freshread/core'

const data = resourceLists as unknown as {
  readonly groups: readonly { readonly name: string; readonly versions: readonly { readonly version: string }[] }[]
  readonly lists: Readonly<Record<string, { readonly resources: readonly ApiResource[] }>>
}

/** API groups in the order the real server lists them, the core group first. */
export const builtInGroups: readonly { readonly name: string; readonly versions: readonly string[] }[] = [
  { name: '', versions: ['v1'] },
  ...data.groups.map((group) => ({ name: group.name, versions: group.versions.map((v) => v.version) })),
]

const pathOf = (group: string, version: string): string =>
  group === '' ? `/api/${version}` : `/apis/${group}/${version}`

/** The resources of the built-in kinds, by the feature gates whose defaults they apply. */
const builtIn = new Map<string, readonly Resource[]>()

/**
 * Returns the {@link Resource} of every built-in kind, in discovery order. Kinds that are missing from the package's
 * `data/` folder come last. The result is cached, and all servers in the process share it.
 *
 * @param kinds kind records to use instead of the built-in ones, in which case the result is not cached
 * @param enabled whether a feature gate is on. By default, none is
 */
export function builtInResources(
  kinds?: readonly KindRecord[],
  enabled: (gate: FeatureName) => boolean = () => false,
): readonly Resource[] {
  const all = kinds ?? builtInKinds
  const gates = all.flatMap(({ defaultsGate }) => (defaultsGate && enabled(defaultsGate) ? [defaultsGate] : []))
  const create = (): Resource[] =>
    createResources(all.map((kind) => (gates.includes(kind.defaultsGate!) ? kind : withoutGatedDefaults(kind))))
  return kinds === undefined ? builtIn.getOrInsertComputed(gates.join(), create) : create()
}

function withoutGatedDefaults({ withGatedDefaults: _gated, ...kind }: KindRecord): KindRecord {
  return kind
}

function createResources(kinds: readonly KindRecord[]): Resource[] {
  const records = recordsByName(kinds)
  const known = builtInGroups.flatMap(({ name, versions }) =>
    versions.flatMap((version) =>
      resourcesOf(name, version, data.lists[pathOf(name, version)]?.resources ?? [], records),
    ),
  )
  return [...known, ...selfDescribedResources(kinds)]
}

/** Returns the resources of the kinds whose discovery entries come from `KindRecord.facts`, not from `data/`. */
export function selfDescribedResources(kinds: readonly KindRecord[]): Resource[] {
  const records = recordsByName(kinds)
  return kinds.flatMap(({ group, facts }) =>
    facts === undefined ? [] : resourcesOf(group, facts.version, facts.resources, records),
  )
}

function recordsByName(kinds: readonly KindRecord[]): Map<string, KindRecord> {
  return new Map(kinds.map((kind) => [`${kind.group}/${kind.resource}`, kind]))
}

function resourcesOf(
  group: string,
  version: string,
  entries: readonly ApiResource[],
  records: ReadonlyMap<string, KindRecord>,
): Resource[] {
  const subresources = new Map<string, Map<string, SubresourceInfo>>()
  for (const entry of entries) {
    const [parent, name] = entry.name.split('/') as [string, string?]
    if (name === undefined) continue
    const info: SubresourceInfo = {
      name,
      kind: entry.kind,
      group: entry.group ?? (entry.version === undefined ? group : ''),
      version: entry.version ?? version,
      verbs: entry.verbs,
    }
    const of = subresources.getOrInsertComputed(parent, () => new Map())
    of.set(name, info)
  }
  return entries
    .filter((entry) => !entry.name.includes('/'))
    .map((entry) => {
      const kind = records.get(`${group}/${entry.name}`) ?? { group, resource: entry.name }
      return createResource(kind, version, entry, subresources.get(entry.name) ?? new Map())
    })
}

function createResource(
  kind: KindRecord,
  version: string,
  entry: ApiResource,
  subresources: ReadonlyMap<string, SubresourceInfo>,
): Resource {
  const { group, facts } = kind
  const apiVersion = groupVersion({ group, version })
  const stored = kind.storedAs ?? kind
  const storageApiVersion = stored.storageApiVersion ?? apiVersion
  const schemaOf = (): SchemaNode | undefined => facts?.schema ?? schemaOfKind(group, version, entry.kind)
  // The strategy and the printer are created on first use, to keep server startup fast.
  let strategy: Strategy | undefined
  let printer: TablePrinter | undefined
  return {
    group,
    version,
    resource: entry.name,
    kind: entry.kind,
    listKind: `${entry.kind}List`,
    singular: entry.singularName,
    shortNames: entry.shortNames ?? [],
    categories: entry.categories ?? [],
    namespaced: entry.namespaced,
    verbs: entry.verbs,
    subresources,
    storageVersionHash: entry.storageVersionHash,
    storagePrefix: stored.storagePrefix ?? `/${stored.resource}`,
    storageKey: `${stored.group}/${stored.resource}`,
    storageApiVersion,
    builtIn: true,
    ...(kind.deprecation !== undefined && { requestWarnings: [kind.deprecation] }),
    ...conversionBetween(kind, apiVersion, storageApiVersion),
    get schema(): SchemaNode | undefined {
      return schemaOf()
    },
    get strategy(): Strategy {
      return (strategy ??= strategyOf(kind, schemaOf()))
    },
    get printer(): TablePrinter {
      return (printer ??= printerOf(
        kind.table,
        facts?.columns ??
          (columnsByPath as Readonly<Record<string, readonly TableColumn[]>>)[
            `${pathOf(group, version)}/${entry.name}`
          ],
      ))
    },
  }
}

const identity: Conversion = { fromStorage: (object) => object, toStorage: (object) => object }

function conversionBetween({ conversions }: KindRecord, apiVersion: string, storageApiVersion: string): Conversion {
  if (apiVersion === storageApiVersion) return identity
  return (
    conversions?.[apiVersion] ?? {
      fromStorage: (object) => ({ ...object, apiVersion }),
      toStorage: (object) => ({ ...object, apiVersion: storageApiVersion }),
    }
  )
}
