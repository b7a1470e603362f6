import { isProtectedCommunityGroup } from '../apiserver/apiextensions/definition/approval.ts'
import type { CustomResourceDefinition } from '../apiserver/apiextensions/types.ts'
import { groupVersion } from '../apiserver/resources/group-version.ts'
import type { Resource } from '../apiserver/resources/resource.ts'
import type { JournalEntry } from '../control/journal/journal.ts'
import { hasUnservedKinds } from '../lib/schema/built-in.ts'
import { printWarning } from '../lib/terminal.ts'
import { isDNS1035Label, isDNSSubdomain } from '../lib/validation/names.ts'
import type { KubeServerOptions } from './options.ts'

type Entry = NonNullable<KubeServerOptions['customKinds']>[number]

/** One custom kind, combined from all its entries in the option `customKinds` (one entry for each version). */
interface CustomKind {
  readonly group: string
  readonly kind: string
  readonly plural: string
  readonly namespaced: boolean
  readonly versions: readonly string[]
  readonly versionsWithoutStatus: readonly string[]
}

/**
 * For each `metrics.k8s.io` kind, the fields that its `customKinds` entry needs to get the same URL path as in a real
 * cluster. {@link warnOfMetricsPlural} quotes them in its warning.
 */
const METRICS_SETTINGS: ReadonlyMap<string, string> = new Map([
  ['PodMetrics', "plural: 'pods'"],
  ['NodeMetrics', "plural: 'nodes', namespaced: false"],
])

/**
 * Builds the CRDs for the option `customKinds`, in the form that the server would store after a create request.
 *
 * @throws TypeError if a name is invalid, or if entries conflict with each other or with a built-in kind
 */
export function customKindCrds(entries: readonly Entry[], builtIn: readonly Resource[]): CustomResourceDefinition[] {
  const byKind = new Map<string, Entry[]>()
  for (const entry of entries) {
    checkNames(entry)
    const key = `${groupOf(entry)}/${entry.kind}`
    byKind.set(key, [...(byKind.get(key) ?? []), entry])
  }
  const served: Pick<Resource, 'group' | 'kind' | 'resource'>[] = [...builtIn]
  return Array.from(byKind.values(), (versions) => {
    const combined = combine(versions)
    const { group, kind, plural } = combined
    const names = new Set([kind.toLowerCase(), plural])
    const rival = served.find(
      (other) => other.group === group && (names.has(other.kind.toLowerCase()) || names.has(other.resource)),
    )
    if (rival !== undefined) {
      throw invalid(
        versions[0]!,
        `${rival.kind} is already served as ${rival.resource}.${group}; remove or rename the entry`,
      )
    }
    if (versions.every((entry) => entry.plural === undefined)) warnOfMetricsPlural(combined)
    served.push({ group, kind, resource: plural })
    return crdOf(combined)
  })
}

/** The advice for a request that got 404 because a CRD is missing. Undefined for other requests. */
export function customKindHint(
  { status, url, verb, resource, namespace, name }: JournalEntry,
  served: readonly Resource[],
): string | undefined {
  // The journal entry of a discovery request has no group, so parse the URL.
  const [, group = '', version] = /^\/apis\/([\w.-]+)(?:\/([\w-]+))?/.exec(url) ?? []
  // Give no hint for metrics.k8s.io, which an aggregated API server provides instead of a CRD.
  if (status !== 404 || !group.includes('.') || group.endsWith('metrics.k8s.io')) return undefined
  const isKnown = (other: Resource): boolean =>
    other.builtIn || (other.version === (version ?? other.version) && other.resource === (resource || other.resource))
  if (served.some((other) => other.group === group && isKnown(other))) return undefined
  // A request without a namespace implies a cluster-scoped kind, except for a list or watch, which may span all namespaces.
  const isClusterScoped =
    namespace === '' && resource !== '' && (verb === 'create' || (verb !== 'list' && verb !== 'watch' && name !== ''))
  const fields = [
    `apiVersion: '${group}/${version ?? '…'}'`,
    "kind: '…'",
    resource && `plural: '${resource}'`,
    isClusterScoped && 'namespaced: false',
  ]
  const builtIn = served.find((other) => other.builtIn && other.resource === resource)
  return [
    `This mock server does not serve ${[group, version, resource].filter(Boolean).join('/')}.`,
    hasUnservedKinds(group)
      ? 'Kubernetes has it off by default. To serve it without validation,'
      : `${builtIn ? `For the built-in ${builtIn.kind}, use ${groupVersion(builtIn)}. For a custom kind, load` : 'Load'} its CRD, or`,
    `add { ${fields.filter(Boolean).join(', ')} } to the option customKinds.`,
    ...(namespace === '' && !isClusterScoped ? ['If the kind is cluster-scoped, also set namespaced: false.'] : []),
  ].join(' ')
}

/**
 * Warns if a `metrics.k8s.io` kind has the wrong plural, such as `podmetricses` instead of `pods`. The default plural
 * is wrong for these kinds, but must stay because the storage keys of their objects contain it.
 */
function warnOfMetricsPlural({ group, kind, plural }: CustomKind): void {
  const settings = METRICS_SETTINGS.get(kind)
  if (group !== 'metrics.k8s.io' || settings === undefined) return
  printWarning(
    `customKinds: ${kind} is served as ${plural}, so its real path returns 404; add ${settings} to the entry`,
  )
}

function invalid({ apiVersion, kind }: Entry, problem: string): TypeError {
  return new TypeError(`Invalid entry in customKinds (${kind} of ${apiVersion}): ${problem}`)
}

function groupOf({ apiVersion }: Entry): string {
  return apiVersion.split('/')[0]!
}

function versionOf({ apiVersion }: Entry): string {
  return apiVersion.split('/')[1]!
}

function checkNames(entry: Entry): void {
  const { apiVersion = '', kind = '', plural = pluralOf(kind) } = entry
  const [group = '', version = '', ...rest] = apiVersion.split('/')
  if (!group.includes('.') || [...isDNSSubdomain(group), ...isDNS1035Label(version), ...rest].length > 0)
    throw invalid(entry, 'apiVersion must be a domain and a version, such as tekton.dev/v1')
  if (isDNS1035Label(kind.toLowerCase()).length > 0) throw invalid(entry, 'kind must be a name such as PipelineRun')
  if (isDNS1035Label(plural).length > 0)
    throw invalid(entry, `plural must be a lowercase name such as pipelineruns, got "${plural}"`)
}

function combine(entries: readonly Entry[]): CustomKind {
  const first = entries[0]!
  const shared = <Field extends 'plural' | 'namespaced'>(field: Field): Entry[Field] | undefined => {
    const values = [...new Set(entries.map((entry) => entry[field]))].filter((value) => value !== undefined)
    if (values.length > 1)
      throw invalid(first, `${field} must be the same in all versions, got ${values.join(' and ')}`)
    return values[0]
  }
  const versionsWithoutStatus = entries.filter(({ status }) => status === false).map(versionOf)
  const conflict = entries.find((entry) => entry.status === true && versionsWithoutStatus.includes(versionOf(entry)))
  if (conflict !== undefined)
    throw invalid(
      conflict,
      `status must be the same in all entries of version ${versionOf(conflict)}, got true and false`,
    )
  return {
    group: groupOf(first),
    kind: first.kind,
    plural: shared('plural') ?? pluralOf(first.kind),
    namespaced: shared('namespaced') ?? true,
    versions: [...new Set(entries.map(versionOf))],
    versionsWithoutStatus,
  }
}

/** The regular English plural: gateways, policies, classes. */
function pluralOf(kind: string): string {
  const singular = kind.toLowerCase()
  if (/[^aeiou]y$/.test(singular)) return `${singular.slice(0, -1)}ies`
  return /(?:[sxz]|[cs]h)$/.test(singular) ? `${singular}es` : `${singular}s`
}

function crdOf({
  group,
  kind,
  plural,
  namespaced,
  versions,
  versionsWithoutStatus,
}: CustomKind): CustomResourceDefinition {
  const annotations = { 'api-approved.kubernetes.io': 'unapproved, created by the option customKinds' }
  return {
    kind: 'CustomResourceDefinition',
    apiVersion: 'apiextensions.k8s.io/v1',
    metadata: { name: `${plural}.${group}`, generation: 1, ...(isProtectedCommunityGroup(group) && { annotations }) },
    spec: {
      group,
      names: { plural, singular: kind.toLowerCase(), kind, listKind: `${kind}List` },
      scope: namespaced ? 'Namespaced' : 'Cluster',
      versions: versions.map((name, index) => ({
        name,
        served: true,
        storage: index === 0,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
        ...(!versionsWithoutStatus.includes(name) && { subresources: { status: {} } }),
      })),
      conversion: { strategy: 'None' },
    },
    status: { conditions: null, acceptedNames: { plural: '', kind: '' }, storedVersions: versions.slice(0, 1) },
  }
}
