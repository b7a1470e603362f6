import type { KubeObject } from '@freshread/core'
import type { LabelSelectorFields } from './label-selector.ts'
import type { ScaleAccess } from './resource.ts'
import type { Strategy } from './strategy.ts'

type Labels = Readonly<Record<string, string>>

interface Replicated extends KubeObject {
  readonly spec?: {
    readonly replicas?: number | null
    readonly selector?: LabelSelectorFields | Labels
  }
  readonly status?: { readonly replicas?: number }
}

/** The Scale of built-in kinds. */
export function builtInScale({ selectsByMap }: Strategy): ScaleAccess {
  return {
    specReplicasPath: ['spec', 'replicas'],
    read: (object) => {
      const { spec, status } = object as Replicated
      const selector = spec?.selector ?? {}
      return {
        replicas: spec?.replicas ?? undefined,
        statusReplicas: status?.replicas ?? 0,
        selector: labelSelectorText(selectsByMap === true ? { matchLabels: selector as Labels } : selector),
      }
    },
    write: (object, replicas) => ({ ...object, spec: { ...(object['spec'] as object | undefined), replicas } }),
  }
}

/** A label selector as a string (`apimachinery: metav1.FormatLabelSelector`): requirements in the order of their keys. */
function labelSelectorText({ matchLabels, matchExpressions }: LabelSelectorFields): string {
  const parts: { readonly key: string; readonly text: string }[] = []
  for (const [key, value] of Object.entries(matchLabels ?? {})) parts.push({ key, text: `${key}=${value}` })
  for (const { key, operator, values = [] } of matchExpressions ?? []) {
    const list = `(${[...values].sort().join(',')})`
    if (operator === 'In') parts.push({ key, text: `${key} in ${list}` })
    else if (operator === 'NotIn') parts.push({ key, text: `${key} notin ${list}` })
    else parts.push({ key, text: operator === 'Exists' ? key : `!${key}` })
  }
  return parts
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
    .map((part) => part.text)
    .join(',')
}
