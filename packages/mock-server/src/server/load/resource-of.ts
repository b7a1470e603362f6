import type { KubeObject } from '@freshread/core'
import { customResources } from '../../apiserver/apiextensions/resource.ts'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'
import { groupVersion } from '../../apiserver/resources/group-version.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import type { VerbHost } from '../../apiserver/request/scope.ts'
import { hasUnservedKinds } from '../../lib/schema/built-in.ts'

/** Returns a warning if the object is computed per request instead of stored, such as a ComponentStatus or PodMetrics. */
export function skipWarning(host: VerbHost, { apiVersion = '', kind = '', metadata }: KubeObject): string | undefined {
  const skipped = 'skipped: clusters do not store this kind'
  if (apiVersion === 'v1' && kind === 'ComponentStatus') return skipped
  if (!/^(\w+\.)?metrics\.k8s\.io\//.test(apiVersion)) return undefined
  // A metrics object can be stored only if it has a name and a CRD defines its kind.
  if (!metadata?.name) return skipped
  const [group = '', version = ''] = apiVersion.split('/')
  const served = host.registry.findKind(group, version, kind)
  if (served === undefined) return `${skipped}. To load it, declare the kind in the option customKinds`
  return served.builtIn ? skipped : undefined
}

/** The resource that stores an object. Throws a TypeError if there is none. */
export async function resourceOf(
  host: VerbHost,
  { apiVersion = '', kind = '', metadata }: KubeObject,
): Promise<Resource> {
  const [version = '', group = ''] = apiVersion.split('/').toReversed()
  const served = host.registry.findKind(group, version, kind)
  if (served?.verbs.includes('get') === false) throw new TypeError(`${kind} is a request and cannot be stored`)
  if (served !== undefined) return served
  const others = host.registry.all().filter((resource) => resource.kind === kind)
  const sibling = others.find((resource) => resource.group === group)
  const unserved = metadata?.uid && sibling && (await unservedVersion(host, sibling, version))
  if (unserved) return unserved
  const builtIn = host.registry.all().filter((other) => other.builtIn && other.group === group)
  const isBuiltIn = builtIn.length > 0 || hasUnservedKinds(group)
  // A CRD's group must contain a dot.
  const mayDeclare = group.includes('.') && !(isBuiltIn && others.length > 0)
  let remedy = mayDeclare ? 'check the spelling, or load its CRD too' : 'check the spelling'
  if (others.length > 0) remedy = `use ${others.map(groupVersion).join(' or ')}`
  else if (isBuiltIn) {
    const kinds = [...new Set(builtIn.map((other) => other.kind))].join(', ') || 'none'
    remedy = `check the spelling. Of this built-in group, the mock server has only the kinds that are on by default: ${kinds}`
  }
  if (mayDeclare) {
    remedy +=
      `. To serve it without ${isBuiltIn ? 'validation' : 'a CRD file'}, add { apiVersion: '${apiVersion}', kind: '${kind}' } to the option ` +
      `customKinds, or pass --custom-kind ${apiVersion}/${kind}`
    if (!metadata?.namespace)
      remedy += `. If the kind is cluster-scoped, also set namespaced: false, or pass --custom-kind ${apiVersion}/${kind},namespaced=false`
  }
  throw new TypeError(`no resource serves kind ${kind} of ${apiVersion}; ${remedy}`)
}

/** Returns a resource for a CRD version that is not served. A dump can contain objects stored in such a version. */
async function unservedVersion(
  host: VerbHost,
  { group, resource }: Resource,
  version: string,
): Promise<Resource | undefined> {
  const name = `${resource}.${group}`
  const crd: CustomResourceDefinition | undefined = await host.lookup(
    'apiextensions.k8s.io',
    'customresourcedefinitions',
    '',
    name,
  )
  if (crd?.spec?.versions == null) return undefined
  const versions = crd.spec.versions.map((one) => ({ ...one, served: one.name === version }))
  return customResources({ ...crd, spec: { ...crd.spec, versions } }, !host.skipsConversion)[0]
}
