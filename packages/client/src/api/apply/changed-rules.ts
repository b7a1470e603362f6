// A dry run meets the stored admission rules, whereas the apply meets those that its input has changed before.
import { fieldsOf } from '../../lib/thrown.ts'
import { isEqualJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

type Part = (object: KubeObject) => unknown

function labelsOf({ metadata }: KubeObject, prefix: string): object {
  return Object.fromEntries(Object.entries(metadata?.labels ?? {}).filter(([key]) => key.startsWith(prefix)))
}

/**
 * A kind, the text of the refusals that it causes, and the part of it that admission reads.
 * An admission policy is no such kind: the server loads its change a second later, so the apply fails too.
 */
const RULES: readonly (readonly [kind: string, refusal: string, part: Part])[] = [
  ['Namespace', 'violates PodSecurity', (object) => labelsOf(object, 'pod-security.kubernetes.io/enforce')],
  ['Namespace', 'admin access to devices', (object) => labelsOf(object, 'resource.kubernetes.io/admin-access')],
  ['StorageClass', 'must support resize', (object) => !fieldsOf(object)['allowVolumeExpansion']],
  ['LimitRange', ' usage per ', (object) => fieldsOf(object)['spec']],
]

export function isRule(object: KubeObject): boolean {
  return RULES.some(([kind]) => kind === object.kind)
}

/** Whether an update changes the very rule that has refused the dry run of `refused`, which is in `namespace`. */
export function changesRule(
  { live, merged }: { readonly live?: KubeObject | undefined; readonly merged?: KubeObject | undefined },
  { message }: Error,
  refused: KubeObject,
  namespace: string,
): boolean {
  if (!live || !merged) return false
  const { name, namespace: own } = merged.metadata!
  const governs =
    merged.kind === 'StorageClass'
      ? (fieldsOf(fieldsOf(refused)['spec'])['storageClassName'] ?? name) === name
      : (own ?? name) === namespace
  return (
    governs &&
    RULES.some(
      ([kind, refusal, part]) =>
        kind === merged.kind && message.includes(refusal) && !isEqualJson(part(live), part(merged)),
    )
  )
}
