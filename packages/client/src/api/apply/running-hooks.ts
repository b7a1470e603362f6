// Finds the Helm hooks that pruning must keep for now. Helm itself deletes hooks with the policy `hook-succeeded` only
// after their Jobs and Pods have finished.
import type { KubeObject } from '../../protocol/kube-types.ts'
import { jobEndOf } from './job-end.ts'
import type { Job, Pod } from '../types/objects.generated.ts'
import { groupKindOf } from './identity.ts'
import { referencesOf } from './pod-references.ts'
import { isHook, isTemporaryHook } from './tool-annotations.ts'

interface Binding extends KubeObject {
  readonly subjects?: readonly { kind: string; name: string; namespace?: string }[]
  readonly roleRef?: { readonly kind: string; readonly name: string }
}

/** Whether an object is a Helm hook's Job or Pod that is pending or running. */
export function isRunningHook(object: KubeObject): boolean {
  if (!isHook(object)) return false
  if (groupKindOf(object) === 'Pod') return !['Succeeded', 'Failed'].includes((object as Pod).status?.phase ?? '')
  return groupKindOf(object) === 'Job.batch' && !jobEndOf(object)
}

/** Returns the temporary hooks that a running hook needs: its service account, permissions and configuration. */
export function hooksUsedBy(running: KubeObject, members: readonly Binding[]): KubeObject[] {
  const pod = (running as Job).spec?.template?.spec ?? (running as Pod).spec
  const { namespace } = running.metadata!
  const bindings = members.filter(({ subjects, metadata }) =>
    subjects?.some?.(
      (subject) =>
        subject.kind === 'ServiceAccount' &&
        subject.name === (pod?.serviceAccountName || 'default') &&
        (subject.namespace ?? metadata!.namespace) === namespace,
    ),
  )
  const isBoundRole = ({ kind, metadata }: KubeObject): boolean =>
    bindings.some(({ roleRef }) => roleRef?.kind === kind && roleRef?.name === metadata!.name)
  // A mention counts, because a hook can read that object through the API. A false match only postpones a deletion.
  const names = new Set(referencesOf(pod).map(({ name }) => name))
  const isNamedByPod = (object: KubeObject): boolean =>
    ['ServiceAccount', 'ConfigMap', 'Secret', 'PersistentVolumeClaim'].includes(groupKindOf(object)) &&
    object.metadata!.namespace === namespace &&
    names.has(object.metadata!.name!)
  // Keep the namespace's NetworkPolicies. If traffic is denied by default, a hook needs one to reach the API server.
  const mayAllowTraffic = (object: KubeObject): boolean =>
    groupKindOf(object) === 'NetworkPolicy.networking.k8s.io' && object.metadata!.namespace === namespace
  return members
    .filter(isTemporaryHook)
    .filter((hook) => bindings.includes(hook) || isBoundRole(hook) || isNamedByPod(hook) || mayAllowTraffic(hook))
}
