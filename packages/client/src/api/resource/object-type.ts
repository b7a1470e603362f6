import type { KubeObject } from '../../protocol/kube-types.ts'

/** Whether an object declares another kind or API group than `expected`. `PartialObjectMetadata` matches any kind. */
export function isOfAnotherKind(object: KubeObject, expected: KubeObject): boolean {
  if (object.kind === 'PartialObjectMetadata') return false
  const differ = (a: string | undefined, b: string | undefined): boolean =>
    a !== undefined && b !== undefined && a !== b
  return differ(object.kind || undefined, expected.kind) || differ(declaredGroup(object), declaredGroup(expected))
}

/** The API group, or `undefined` for the core group. */
export function groupOf({ apiVersion }: { readonly apiVersion: string }): string | undefined {
  return apiVersion.split('/').at(-2)
}

function declaredGroup({ apiVersion }: KubeObject): string | undefined {
  return apiVersion ? (groupOf({ apiVersion }) ?? '') : undefined
}
