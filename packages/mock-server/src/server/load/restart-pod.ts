import type { KubeObject } from '@freshread/core'
import { deepEqual } from '@freshread/core/apiserver'
import { specOf, statusOf } from '../../apiserver/registry/common.ts'
import type { RequestScope } from '../../apiserver/request/scope.ts'
import { stringAt } from '../../apiserver/resources/fields.ts'

/**
 * Has the simulated cluster start a pod again if it cannot continue as `replaced`: it has lost its node, or it has a new
 * spec and the status of a new pod. Call this only for input without a status.
 */
export async function restartReplacedPod(scope: RequestScope, stored: KubeObject, replaced: KubeObject): Promise<void> {
  const { host, resource, namespace, name } = scope
  if (!resource.builtIn || resource.kind !== 'Pod') return
  const nodeName = stringAt(specOf(stored), 'nodeName')
  if (nodeName !== '' && (statusOf(stored)['startTime'] || deepEqual(stored['spec'], replaced['spec']))) return
  const { uid, resourceVersion } = stored.metadata
  const runtime = await host.nodeRuntime?.()
  runtime?.restartPod({ namespace, name, uid: uid!, nodeName }, resourceVersion!)
}
