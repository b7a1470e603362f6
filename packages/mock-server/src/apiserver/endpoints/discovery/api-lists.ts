import type { ApiGroup, ResourceRegistry } from '../../resources/registry.ts'
import type { Resource, SubresourceInfo } from '../../resources/resource.ts'
import { groupVersion } from '../../resources/group-version.ts'

type Document = Readonly<Record<string, unknown>>

/** Builds the response of `/api` (`meta/v1: APIVersions`). */
export function apiVersions(serverAddress: string): Document {
  return {
    kind: 'APIVersions',
    versions: ['v1'],
    serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress }],
  }
}

type ListedGroup = Pick<ApiGroup, 'name' | 'versions'>

function groupBody(group: ListedGroup): Document {
  const versions = group.versions.map((version) => ({ groupVersion: `${group.name}/${version}`, version }))
  return { name: group.name, versions, preferredVersion: versions[0] }
}

/** Builds the response of `/apis`, which lists all groups except the core group (`meta/v1: APIGroupList`). */
export function apiGroupList(registry: ResourceRegistry): Document {
  const groups = discoveredGroups(registry).filter(({ name }) => name !== '')
  return { kind: 'APIGroupList', apiVersion: 'v1', groups: groups.map(groupBody) }
}

/** Returns the API groups and their versions, in the order in which discovery lists them. */
export function discoveredGroups(registry: ResourceRegistry): readonly ListedGroup[] {
  const aggregated = registry.aggregated()
  if (aggregated !== undefined) {
    return [
      // `aggregated` lists the groups that have an APIService. `apiregistration.k8s.io` has none, so add it separately.
      ...registry.groups().filter(({ name }) => name === 'apiregistration.k8s.io'),
      ...aggregated.map(({ name, versions }) => ({ name, versions: versions.map((version) => version.name) })),
    ]
  }
  const groups = registry.groups().filter((group) => group.builtIn)
  // Custom resource groups are sorted by the names of their APIServices, such as `v1.example.com`.
  const first = (group: ApiGroup): string => group.versions.map((version) => `${version}.${group.name}`).sort()[0] ?? ''
  const custom = registry.groups().filter((group) => !group.builtIn)
  return [...groups, ...custom.toSorted((a, b) => (first(a) < first(b) ? -1 : 1))]
}

/** Builds the response of `/apis/GROUP` (`meta/v1: APIGroup`). */
export function apiGroup(group: ListedGroup): Document {
  return { kind: 'APIGroup', apiVersion: 'v1', ...groupBody(group) }
}

/** Whether a subresource has a different group version than its parent. */
function isForeign(resource: Resource, subresource: SubresourceInfo): boolean {
  return subresource.group !== resource.group || subresource.version !== resource.version
}

function nonEmpty(name: string, list: readonly string[]): Document {
  return list.length === 0 ? {} : { [name]: list }
}

/** Builds the response of `/api/v1` or `/apis/GROUP/VERSION` (`meta/v1: APIResourceList`). */
export function apiResourceList(group: string, version: string, resources: readonly Resource[]): Document {
  return {
    kind: 'APIResourceList',
    // Upstream's handler for the core group omits apiVersion.
    ...(group !== '' && { apiVersion: 'v1' }),
    groupVersion: groupVersion({ group, version }),
    resources: resources.flatMap((resource) => [
      {
        name: resource.resource,
        singularName: resource.singular,
        namespaced: resource.namespaced,
        kind: resource.kind,
        verbs: resource.verbs,
        ...nonEmpty('shortNames', resource.shortNames),
        ...nonEmpty('categories', resource.categories),
        ...(resource.storageVersionHash !== undefined && { storageVersionHash: resource.storageVersionHash }),
      },
      ...[...resource.subresources.values()].map((subresource) => ({
        name: `${resource.resource}/${subresource.name}`,
        singularName: '',
        namespaced: resource.namespaced,
        ...(isForeign(resource, subresource) && { group: subresource.group, version: subresource.version }),
        kind: subresource.kind,
        verbs: subresource.verbs,
      })),
    ]),
  }
}

/** The aggregated discovery document of `/api` or `/apis` (`apidiscovery.k8s.io/v2: APIGroupDiscoveryList`). */
export function apiGroupDiscoveryList(registry: ResourceRegistry, core: boolean): Document {
  const groups = (registry.aggregated() === undefined ? registry.groups() : discoveredGroups(registry))
    .filter(({ name }) => (name === '') === core)
    .map((group) => ({
      ...group,
      versions: group.versions.filter((version) => isKnown(registry, group.name, version)),
    }))
    .filter(({ versions }) => versions.length > 0)
  return {
    kind: 'APIGroupDiscoveryList',
    apiVersion: 'apidiscovery.k8s.io/v2',
    metadata: {},
    items: groups.map((group) => ({
      metadata: group.name === '' ? {} : { name: group.name },
      versions: group.versions.map((version) =>
        registry.isRemote(group.name, version)
          ? { version, freshness: 'Stale' }
          : {
              version,
              resources: sorted(registry.resources(group.name, version)).map(resourceDiscovery),
              freshness: 'Current',
            },
      ),
    })),
  }
}

/** Whether this server or an aggregated API server serves the group version. */
function isKnown(registry: ResourceRegistry, group: string, version: string): boolean {
  return (
    registry.isRemote(group, version) ||
    registry.groups().some(({ name, versions }) => name === group && versions.includes(version))
  )
}

function sorted(resources: readonly Resource[]): readonly Resource[] {
  return resources.toSorted((a, b) => (a.resource < b.resource ? -1 : 1))
}

function resourceDiscovery(resource: Resource): Document {
  const subresources = [...resource.subresources.values()].map((subresource) => ({
    subresource: subresource.name,
    responseKind: responseKind(resource, subresource),
    verbs: subresource.verbs,
  }))
  return {
    resource: resource.resource,
    responseKind: responseKind(resource, resource),
    scope: resource.namespaced ? 'Namespaced' : 'Cluster',
    singularResource: resource.singular,
    verbs: resource.verbs,
    ...nonEmpty('shortNames', resource.shortNames),
    ...nonEmpty('categories', resource.categories),
    ...(subresources.length > 0 && { subresources }),
  }
}

/**
 * Returns the `responseKind` of a discovery entry. If a built-in resource responds with a kind from its own group
 * version, `group` and `version` are left empty.
 */
function responseKind(
  resource: Resource,
  what: { readonly group: string; readonly version: string; readonly kind: string },
): Document {
  const own = resource.builtIn && what.group === resource.group && what.version === resource.version
  return { group: own ? '' : what.group, version: own ? '' : what.version, kind: what.kind }
}
