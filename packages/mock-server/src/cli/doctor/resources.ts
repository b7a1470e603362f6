// Resolves kubectl's spellings of resources, such as `po`, `Deployment` and `widgets.v1.example.com`.
import type { ApiResource, CallOptions, DiscoveryResult, KubeClient } from '@freshread/client'

export interface Resource {
  /** The plural, with its API group. */
  readonly name: string
  readonly path: string
}

/** These need no discovery, which may be slow or throttled on an unhealthy server. */
const DEFAULTS: readonly string[] = ['pods', 'configmaps']

/** @throws Error if the server lacks a resource, or cannot list it */
export async function findResources(
  kube: KubeClient,
  given: readonly string[],
  namespace: string,
  options: CallOptions,
): Promise<Resource[]> {
  const spellings = given.length > 0 ? given.flatMap((list) => list.split(',')) : DEFAULTS
  const resources = new Map<string, Resource>()
  let discovery: DiscoveryResult | undefined
  for (const spelling of spellings) {
    const { name, group, apiVersion, namespaced } = DEFAULTS.includes(spelling)
      ? { name: spelling, group: '', apiVersion: 'v1', namespaced: true }
      : findResource((discovery ??= await kube.discover({ ...options, allVersions: true })), spelling)
    const scope = namespaced ? `/namespaces/${encodeURIComponent(namespace)}` : ''
    const path = `/${group ? 'apis' : 'api'}/${apiVersion}${scope}/${name}`
    resources.set(path, { name: group ? `${name}.${group}` : name, path })
  }
  return [...resources.values()]
}

function findResource({ resources, failures }: DiscoveryResult, spelling: string): ApiResource {
  const [word = '', ...rest] = spelling.toLowerCase().split('.')
  const suffix = rest.join('.')
  // kubectl prefers an exact group to its prefix, and a full name to a short one.
  const inGroup = [
    ...resources.filter(({ group, version }) => suffix === group || suffix === `${version}.${group}`),
    ...resources.filter(({ group }) => group.startsWith(suffix)),
  ]
  const found =
    inGroup.find(({ name, singularName, kind }) => word && [name, singularName, kind.toLowerCase()].includes(word)) ??
    inGroup.find(({ shortNames }) => shortNames.includes(word))
  if (found?.verbs.includes('list')) return found
  const problem = found ? `the resource "${spelling}" cannot be listed` : `the server has no resource "${spelling}"`
  const failed = failures.map(({ apiVersion }) => apiVersion).join(', ')
  const doubt = !found && failed ? `, unless it is in an API that failed discovery (${failed})` : ''
  throw new Error(`${problem}${doubt}; see "kubectl api-resources --verbs=list"`)
}
