import type { KubeObject } from '@freshread/core'
import { copyJSON } from '@freshread/core/apiserver'
import { customResources } from '../../apiserver/apiextensions/resource.ts'
import type { CustomResourceDefinition } from '../../apiserver/apiextensions/types.ts'
import { groupVersion } from '../../apiserver/resources/group-version.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import type { VerbHost } from '../../apiserver/request/scope.ts'
import { decodeAs } from '../../apiserver/wire/decode-as.ts'

/** Whether an object is of a kind that `kubectl get` prints, but that is computed for each request. */
export function isComputed(host: VerbHost, { apiVersion = '', kind = '' }: KubeObject): boolean {
  const [version = '', group = ''] = apiVersion.split('/').toReversed()
  // A CRD stores even metrics.
  if (host.registry.findKind(group, version, kind)?.builtIn === false) return false
  return (apiVersion === 'v1' && kind === 'ComponentStatus') || /^(\w+\.)?metrics\.k8s\.io$/.test(group)
}

/** The resource that stores an object. Throws a TypeError if there is none. */
export async function resourceOf(host: VerbHost, object: KubeObject): Promise<Resource> {
  const { apiVersion = '', kind = '', metadata } = object
  const [version = '', group = ''] = apiVersion.split('/').toReversed()
  const served = host.registry.findKind(group, version, kind)
  if (served?.verbs.includes('get') === false) throw new TypeError(`${kind} is a request and cannot be stored`)
  if (served !== undefined) return served
  const others = host.registry.all().filter((resource) => resource.kind === kind)
  const sibling = others.find((resource) => resource.group === group)
  const unserved = metadata?.uid && sibling && (await unservedVersion(host, sibling, version))
  if (unserved) return unserved
  let remedy =
    others.length > 0 ? `use ${others.map(groupVersion).join(' or ')}` : 'check the spelling, or load its CRD too'
  const isCustomGroup =
    group.includes('.') && !host.registry.all().some((other) => other.builtIn && other.group === group)
  if (isCustomGroup && !others.some((other) => fitsBuiltIn(object, other))) {
    remedy +=
      `. To serve it without a CRD file, add { apiVersion: '${apiVersion}', kind: '${kind}' } to the option ` +
      `customKinds, or pass --custom-kind ${apiVersion}/${kind}`
    if (!metadata?.namespace)
      remedy += '. If the kind is cluster-scoped, also set namespaced: false (,namespaced=false in the flag)'
  }
  throw new TypeError(`no resource serves kind ${kind} of ${apiVersion}; ${remedy}`)
}

/** Distinguishes a built-in object in the wrong group from a custom kind of the same name, such as Knative's Service. */
function fitsBuiltIn(object: KubeObject, resource: Resource): boolean {
  if (!resource.builtIn) return false
  const { strict, error } = decodeAs(resource, copyJSON(object), { mode: 'Warn' })
  return error === undefined && strict.length === 0
}

/** A dump has custom resources in their stored version, which the CRD need not serve. */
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
  return customResources({ ...crd, spec: { ...crd.spec, versions } }, host.webhooks !== undefined)[0]
}
