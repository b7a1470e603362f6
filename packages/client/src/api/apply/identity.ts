import { isRecord } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { CustomResourceDefinition } from './crd-established.ts'

/** `Deployment.apps`, or `Secret` in the core group. A kind's objects are the same in all of its versions. */
export function groupKindOf({ apiVersion = '', kind = '' }: KubeObject): string {
  return apiVersion.includes('/') ? `${kind}.${apiVersion.split('/')[0]}` : kind
}

/** Equal for two versions of one object, if both have the namespace in which it is stored. */
export function identityOf(object: KubeObject): string {
  return `${groupKindOf(object)}/${object.metadata?.namespace ?? ''}/${object.metadata?.name}`
}

/** The {@link groupKindOf} a CRD's objects. */
export function definedKind(crd: KubeObject): string {
  const { spec } = crd as Partial<CustomResourceDefinition>
  return `${spec?.names?.kind}.${spec?.group}`
}

export function isNamespace(object: KubeObject): boolean {
  return object.apiVersion === 'v1' && object.kind === 'Namespace'
}

export function isCrd(object: KubeObject): boolean {
  return groupKindOf(object) === 'CustomResourceDefinition.apiextensions.k8s.io'
}

/** Includes a misspelled kind, whose values are just as secret. */
export function isSecret(object: KubeObject): boolean {
  return /^secrets?$/i.test(object.kind ?? '') || 'stringData' in object
}

/** The keys of a Secret's `data` and `stringData`. */
export function secretKeysOf(secret: KubeObject): string[] {
  const { data, stringData } = Object(secret) as { data?: unknown; stringData?: unknown }
  return [...new Set([data, stringData].flatMap((map) => (isRecord(map) ? Object.keys(map) : [])))]
}

/** Namespaces, then CRDs, then the rest in their given order. */
export function inApplyOrder<T extends { readonly object: KubeObject }>(items: readonly T[]): T[] {
  const rank = ({ object }: T): number => (isNamespace(object) ? 0 : isCrd(object) ? 1 : 2)
  return items.toSorted((a, b) => rank(a) - rank(b))
}

/** `Deployment shop/web`. */
export function describeObject({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata?.namespace ? `${metadata.namespace}/` : ''}${metadata?.name}`
}
