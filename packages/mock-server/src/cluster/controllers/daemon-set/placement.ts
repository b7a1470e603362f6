import type { DaemonSet, Node, Pod, PodSpec, Toleration } from '../../framework/objects.ts'
import { matchesNodeAffinity, untoleratedTaint } from '../../scheduler/predicates.ts'
import { byCreation } from '../common/metadata.ts'
import { podFromTemplate, type PodDraft } from '../common/pod-template.ts'
import { REVISION_LABEL } from '../common/revision-history.ts'

/** The pods that a DaemonSet has on one node, and whether the DaemonSet should run on that node. */
export interface Placement {
  readonly nodeName: string
  readonly shouldRun: boolean
  /** Whether existing pods may keep running. A NoSchedule taint only prevents new pods. */
  readonly mayStay: boolean
  /** The DaemonSet's pods on the node, oldest first. */
  readonly pods: readonly Pod[]
}

export function placementsOf(set: DaemonSet, nodes: readonly Node[], pods: readonly Pod[]): Placement[] {
  const spec = withDaemonTolerations(set.spec.template.spec!)
  const podsByNode = Map.groupBy(pods, targetNode)
  const nodesByName = new Map(nodes.map((node) => [node.metadata.name, node]))
  return [...new Set([...nodesByName.keys(), ...podsByNode.keys()])].map((nodeName) => {
    const node = nodesByName.get(nodeName)
    const fits = node !== undefined && (spec.nodeName ?? nodeName) === nodeName && matchesNodeAffinity(spec, node)
    return {
      nodeName,
      shouldRun: fits && !untoleratedTaint(spec, node),
      mayStay: fits && !untoleratedTaint(spec, node, ['NoExecute']),
      pods: podsByNode.get(nodeName)?.sort(byCreation) ?? [],
    }
  })
}

/**
 * Builds the DaemonSet's pod for one node. The pod selects the node by node affinity instead of `spec.nodeName`, so
 * that the scheduler still checks resources and ports.
 */
export function newDaemonPod(set: DaemonSet, nodeName: string, hash: string): PodDraft {
  const { metadata, spec } = podFromTemplate(set, set.spec.template)
  metadata.labels[REVISION_LABEL] = hash
  metadata.labels['pod-template-generation'] =
    set.metadata.annotations?.['deprecated.daemonset.template.generation'] ?? '1'
  const nodeSelectorTerms = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [nodeName] }] }]
  const nodeAffinity = {
    ...spec.affinity?.nodeAffinity,
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms },
  }
  return { metadata, spec: { ...withDaemonTolerations(spec), affinity: { ...spec.affinity, nodeAffinity } } }
}

function targetNode({ spec }: Pod): string {
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  return spec.nodeName ?? required?.nodeSelectorTerms[0]?.matchFields?.[0]?.values?.[0] ?? ''
}

function withDaemonTolerations(spec: PodSpec): PodSpec {
  const tolerate = (effect: string, names: readonly string[]): Toleration[] =>
    names.map((name) => ({ key: `node.kubernetes.io/${name}`, operator: 'Exists', effect }))
  const added = [
    ...tolerate('NoExecute', ['not-ready', 'unreachable']),
    ...tolerate('NoSchedule', ['disk-pressure', 'memory-pressure', 'pid-pressure', 'unschedulable']),
    ...tolerate('NoSchedule', spec.hostNetwork ? ['network-unavailable'] : []),
  ]
  const own = spec.tolerations?.filter(
    ({ key, effect }) => !added.some((other) => other.key === key && other.effect === effect),
  )
  return { ...spec, tolerations: [...(own ?? []), ...added] }
}
