// Heuristics for objects that count as ready but look unhealthy. They are unreliable, so they only cause a warning.
import { groupKindOf } from '../../api/apply/identity.ts'
import { isBuiltInGroup } from '../../api/explain/unknown-resource.ts'
import { Discovery } from '../../api/resource/discovery.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { StatefulSet } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { conditionOf, equals } from './object-state.ts'
import { describeCondition } from './readiness.ts'

const GOOD_CONDITIONS = ['Available', 'Synced', 'Healthy', 'Reconciled', 'Succeeded', 'Accepted', 'Programmed']
const BAD_CONDITIONS = ['NotReady', 'Degraded', 'Failed', 'Error']
const BAD_PHASE = /^(NotReady|Degraded|Failed|Error|Unhealthy|Pending|Progressing|Creating|Provisioning|Initializing)$/i

/** Describes why an object looks unhealthy although the built-in rules count it as ready, or returns `undefined`. */
export function findUnhealthySign(
  { client, apiVersion, name }: ResourceClient,
  object: KubeObject & { readonly status?: { readonly phase?: string } | null },
): string | undefined {
  if (groupKindOf(object) === 'StatefulSet.apps') {
    const { spec, status } = object as StatefulSet
    const { replicas = 0, readyReplicas = 0 } = status ?? {}
    if (spec?.updateStrategy?.type !== 'OnDelete' || readyReplicas >= replicas) return undefined
    return `it has ${readyReplicas} of ${replicas} replicas ready, with the strategy OnDelete`
  }
  const group = apiVersion.split('/')[0]!
  if (!group.includes('.') || isBuiltInGroup(group) || conditionOf(object, 'Ready')) return undefined
  const isTrue = (type: string): boolean => equals(conditionOf(object, type)?.status, 'True')
  const type = BAD_CONDITIONS.find(isTrue) ?? GOOD_CONDITIONS.find((each) => conditionOf(object, each) && !isTrue(each))
  if (type) return `it has ${describeCondition(object, type)}`
  const status = object.status ?? {}
  if (typeof status.phase === 'string' && BAD_PHASE.test(status.phase)) return `its phase is ${status.phase}`
  const expectsStatus = Discovery.of(client).cached(apiVersion, name)?.subresources?.includes('status')
  return expectsStatus && Object.keys(status).length === 0 ? 'its status is empty' : undefined
}
