// An apply leaves the references that another manager has added to a pod template, as a rollback does. If pruning deleted
// their targets, no new pod could start.
import { fieldsOf } from '../../lib/thrown.ts'
import { isRecord } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { describeObject, identityOf } from './identity.ts'
import type { Manifest } from './manifests.ts'

/**
 * Returns the members that only such a reference needs, each with the reason to keep it.
 *
 * @param input may omit an object that it names on purpose, because an operator will create that object
 * @param members the set's stored objects, listed after the apply
 * @param namespace is the default for the input
 */
export function configUsedByOthers(
  input: readonly Manifest[],
  applied: readonly KubeObject[],
  members: readonly KubeObject[],
  namespace: string,
): Map<KubeObject, string> {
  const named = new Set(input.flatMap(({ object }) => referencesOf(object, object.metadata!.namespace || namespace)))
  const listed = new Map(members.map((member) => [identityOf(member), member]))
  const used = new Map<KubeObject, string>()
  for (const result of applied) {
    const stored = listed.get(identityOf(result))
    // After a dry run, the stored object is the older one.
    const user = (stored?.metadata?.generation ?? 0) > (result.metadata!.generation ?? 0) ? stored! : result
    for (const identity of referencesOf(user, user.metadata!.namespace)) {
      const member = !named.has(identity) && listed.get(identity)
      if (!member) continue
      const remedy =
        member.kind === 'ServiceAccount'
          ? 'Apply another serviceAccountName, such as "default", because the server restores an omitted one'
          : 'To replace the values of the manager that changed it, pass "takeOverFrom"'
      used.set(member, `${describeObject(user)} still uses it, unlike its manifest. ${remedy}`)
      for (const each of referencesIn(
        'imagePullSecrets',
        fieldsOf(member)['imagePullSecrets'],
        user.metadata!.namespace,
      )) {
        if (listed.has(each)) used.set(listed.get(each)!, `${describeObject(member)} uses it, and is in use itself`)
      }
    }
  }
  return used
}

/** Returns the identities of the ConfigMaps, Secrets and ServiceAccount in a workload's pod template. */
function referencesOf(object: KubeObject, namespace: string | undefined): string[] {
  const { template, jobTemplate } = fieldsOf(fieldsOf(object)['spec'])
  return referencesIn('', template ?? jobTemplate, namespace)
}

function referencesIn(key: string, value: unknown, namespace = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((each) => referencesIn(key, each, namespace))
  const reference = (kind: string, name: unknown): string[] =>
    typeof name === 'string' ? [identityOf({ kind, metadata: { namespace, name } })] : []
  if (key === 'serviceAccountName' || key === 'serviceAccount') return reference('ServiceAccount', value)
  if (key === 'secretName') return reference('Secret', value)
  if (!isRecord(value)) return []
  const fields = fieldsOf(value)
  if (key.startsWith('configMap')) return reference('ConfigMap', fields['name'])
  if (/secret/i.test(key)) return reference('Secret', fields['secretName'] ?? fields['name'])
  return Object.entries(value).flatMap(([child, each]) => referencesIn(child, each, namespace))
}
