// An apply leaves the references that another manager has added to a pod template, as a rollback does. If pruning deleted
// their targets, no new pod could start.
import { isRecord } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { describeObject, groupKindOf } from './identity.ts'

/**
 * Returns the uid of each member that only such a reference needs, with the reason to keep it.
 *
 * @param written the input. It may omit an object that it names on purpose, because an operator will create that object
 * @param members the set's stored objects, listed after the apply
 */
export function configUsedByOthers(
  written: readonly { readonly object: KubeObject }[],
  applied: readonly KubeObject[],
  members: readonly KubeObject[],
): [uid: string | undefined, reason: string][] {
  const named = new Set(written.flatMap(({ object }) => referencesOf(object)))
  const listed = new Map(members.map((member) => [member.metadata!.uid, member]))
  const users = new Map<string, KubeObject>()
  for (const result of applied) {
    const { uid, namespace, generation = 0 } = result.metadata!
    const member = listed.get(uid)
    // After a dry run, the stored object is the older one.
    const newest = (member?.metadata?.generation ?? 0) > generation ? member! : result
    for (const target of referencesOf(newest)) if (!named.has(target)) users.set(`${namespace}/${target}`, newest)
  }
  return members.flatMap((member) => {
    const { uid, namespace, name } = member.metadata!
    const user = users.get(`${namespace}/${groupKindOf(member)}/${name}`)
    return user ? [[uid, `${describeObject(user)} uses it, in a field that the input omits. Remove that field`]] : []
  })
}

/** Returns the ConfigMaps, Secrets and ServiceAccount of a workload's pod template, such as `Secret/db`. */
function referencesOf(object: KubeObject): string[] {
  return referencesIn('', (object as { spec?: { template?: unknown } }).spec?.template)
}

function referencesIn(key: string, value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap((each) => referencesIn(key, each))
  if (typeof value === 'string' && /^serviceAccount(Name)?$/.test(key)) return [`ServiceAccount/${value}`]
  if (!isRecord(value)) return []
  const kind = key.startsWith('configMap') ? 'ConfigMap' : /secret/i.test(key) && 'Secret'
  const { name, secretName = name } = value as { name?: string; secretName?: string }
  return kind ? [`${kind}/${secretName}`] : Object.entries(value).flatMap((entry) => referencesIn(...entry))
}
