// An apply leaves the references that another manager has added to a pod template, as a rollback does. If pruning deleted
// their targets, no new pod could start.
import { fieldsOf } from '../../lib/thrown.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { describeObject, identityOf } from './identity.ts'
import type { Manifest } from './manifests.ts'
import { referencesOf } from './pod-references.ts'

/**
 * Returns the reason to keep each member that only such a reference needs, by uid.
 *
 * @param input may omit an object that it names on purpose, because an operator will create that object
 * @param members the set's stored objects, listed after the apply
 */
export function configUsedByOthers(
  input: readonly Manifest[],
  applied: readonly KubeObject[],
  members: readonly KubeObject[],
  defaultNamespace: string,
): Map<string | undefined, string> {
  const named = new Set(input.flatMap(({ object }) => usedBy(object, object.metadata!.namespace || defaultNamespace)))
  const listed = new Map(members.map((member) => [identityOf(member), member]))
  const used = new Map<string | undefined, string>()
  for (const result of applied) {
    const stored = listed.get(identityOf(result))
    // After a dry run, the stored object is the older one.
    const user = (stored?.metadata?.generation ?? 0) > (result.metadata!.generation ?? 0) ? stored! : result
    const { namespace } = user.metadata!
    for (const identity of usedBy(user, namespace)) {
      const member = !named.has(identity) && listed.get(identity)
      if (!member) continue
      const remedy =
        member.kind === 'ServiceAccount'
          ? 'Apply another serviceAccountName, such as "default", because the server restores an omitted one'
          : 'To replace the values of the manager that changed it, pass "takeOverFrom"'
      used.set(member.metadata!.uid, `${describeObject(user)} still uses it, unlike its manifest. ${remedy}`)
      for (const each of identitiesIn({ imagePullSecrets: fieldsOf(member)['imagePullSecrets'] }, namespace)) {
        if (listed.has(each))
          used.set(listed.get(each)!.metadata!.uid, `${describeObject(member)} uses it, and is in use itself`)
      }
    }
  }
  return used
}

/** Returns the identities of the ConfigMaps, Secrets and ServiceAccount in a workload's pod template. */
function usedBy(object: KubeObject, namespace: string | undefined): string[] {
  const { template, jobTemplate } = fieldsOf(fieldsOf(object)['spec'])
  return identitiesIn(template ?? jobTemplate, namespace)
}

function identitiesIn(value: unknown, namespace = ''): string[] {
  return referencesOf(value).flatMap(({ kind, name }) =>
    kind ? identityOf({ kind, metadata: { namespace, name } }) : [],
  )
}
