import type { ControllerRevision, Pod, StatefulSet } from '../../framework/objects.ts'
import { podFromTemplate, type PodDraft } from '../common/pod-template.ts'
import { REVISION_LABEL, templateOf } from '../common/revision-history.ts'

export type ClaimTemplate = NonNullable<StatefulSet['spec']['volumeClaimTemplates']>[number]

export function podName({ metadata }: StatefulSet, ordinal: number): string {
  return `${metadata.name}-${ordinal}`
}

export function claimName(template: ClaimTemplate, pod: string): string {
  return `${template.metadata?.name}-${pod}`
}

export function ordinalOf({ metadata: { name } }: Pod): number {
  return Number(name.slice(name.lastIndexOf('-') + 1))
}

export function firstOrdinal({ spec }: StatefulSet): number {
  return spec.ordinals?.start ?? 0
}

/** Whether the pod's ordinal is outside the desired range, so that the pod must be deleted. */
export function isCondemned(set: StatefulSet, pod: Pod): boolean {
  const position = ordinalOf(pod) - firstOrdinal(set)
  return position < 0 || position >= set.spec.replicas!
}

export function newStatefulPod(set: StatefulSet, ordinal: number, revision: ControllerRevision): PodDraft {
  const { metadata, spec } = podFromTemplate(set, templateOf(revision))
  const name = podName(set, ordinal)
  const labels = {
    ...metadata.labels,
    'statefulset.kubernetes.io/pod-name': name,
    'apps.kubernetes.io/pod-index': String(ordinal),
    [REVISION_LABEL]: revision.metadata.name,
  }
  const claims = (set.spec.volumeClaimTemplates ?? []).map((template) => ({
    name: template.metadata?.name ?? '',
    persistentVolumeClaim: { claimName: claimName(template, name) },
  }))
  const others = spec.volumes?.filter((volume) => !claims.some((claim) => claim.name === volume.name)) ?? []
  return {
    metadata: { ...metadata, name, labels },
    spec: { ...spec, hostname: name, subdomain: set.spec.serviceName ?? '', volumes: [...claims, ...others] },
  }
}
