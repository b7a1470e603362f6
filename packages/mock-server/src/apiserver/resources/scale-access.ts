import type { KubeObject } from '@freshread/core'
import { toLabelSelector, type LabelSelectorFields } from './label-selector.ts'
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

/** Returns the `scale` accessor for a built-in kind. */
export function builtInScale({ selectsByMap }: Strategy): ScaleAccess {
  return {
    specReplicasPath: ['spec', 'replicas'],
    read: (object) => {
      const { spec, status } = object as Replicated
      const selector = spec?.selector ?? {}
      const fields = selectsByMap === true ? { matchLabels: selector as Labels } : selector
      return {
        replicas: spec?.replicas ?? undefined,
        statusReplicas: status?.replicas ?? 0,
        selector: toLabelSelector(fields)?.toString() ?? '',
      }
    },
    write: (object, replicas) => ({ ...object, spec: { ...(object['spec'] as object | undefined), replicas } }),
  }
}
