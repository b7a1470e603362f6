// Finds the Helm hooks that pruning must keep for now. Helm itself deletes hooks with the policy `hook-succeeded` only
// after their Jobs and Pods have finished.
import type { KubeObject } from '../../protocol/kube-types.ts'
import { groupKindOf } from './identity.ts'
import { isHook, isTemporaryHook } from './tool-annotations.ts'

interface PodSpec {
  readonly serviceAccountName?: string
}

interface JobOrPod extends KubeObject {
  readonly spec?: PodSpec & { readonly template?: { readonly spec?: PodSpec } }
  readonly status?: { readonly phase?: string; readonly conditions?: readonly { type: string; status: string }[] }
}

interface Binding extends KubeObject {
  readonly subjects?: readonly { kind: string; name: string; namespace?: string }[]
  readonly roleRef?: { readonly kind: string; readonly name: string }
}

/** Whether an object is a Helm hook's Job or Pod that is pending or running. */
export function isRunningHook(object: JobOrPod): boolean {
  if (!isHook(object)) return false
  if (groupKindOf(object) === 'Pod') return !['Succeeded', 'Failed'].includes(object.status?.phase ?? '')
  if (groupKindOf(object) !== 'Job.batch') return false
  return !object.status?.conditions?.some(
    ({ type, status }) => ['Complete', 'Failed'].includes(type) && status === 'True',
  )
}

/** Returns the temporary hooks that a running hook needs: its service account, permissions and configuration. */
export function hooksUsedBy(running: JobOrPod, members: readonly Binding[]): KubeObject[] {
  const pod = running.spec?.template?.spec ?? running.spec ?? {}
  const { namespace } = running.metadata!
  const bindings = members.filter(({ subjects, metadata }) =>
    subjects?.some?.(
      (subject) =>
        subject.kind === 'ServiceAccount' &&
        subject.name === (pod.serviceAccountName || 'default') &&
        (subject.namespace ?? metadata!.namespace) === namespace,
    ),
  )
  const isBoundRole = ({ kind, metadata }: KubeObject): boolean =>
    bindings.some(({ roleRef }) => roleRef?.kind === kind && roleRef?.name === metadata!.name)
  // Search the whole pod spec for the name, as a dozen fields can hold it. A false match only postpones a deletion.
  const isNamedByPod = (object: KubeObject): boolean =>
    ['ServiceAccount', 'ConfigMap', 'Secret', 'PersistentVolumeClaim'].includes(groupKindOf(object)) &&
    object.metadata!.namespace === namespace &&
    JSON.stringify(pod).includes(`:"${object.metadata!.name}"`)
  // Keep the namespace's NetworkPolicies. If traffic is denied by default, a hook needs one to reach the API server.
  const mayAllowTraffic = (object: KubeObject): boolean =>
    groupKindOf(object) === 'NetworkPolicy.networking.k8s.io' && object.metadata!.namespace === namespace
  return members
    .filter(isTemporaryHook)
    .filter((hook) => bindings.includes(hook) || isBoundRole(hook) || isNamedByPod(hook) || mayAllowTraffic(hook))
}
