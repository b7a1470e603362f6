// The annotations with which Helm, Flux and Argo CD are told not to delete an object.
import type { KubeObject } from '../../protocol/kube-types.ts'

const FLUX = 'kustomize.toolkit.fluxcd.io'

const KEEP_VALUES: Readonly<Record<string, RegExp>> = {
  'helm.sh/resource-policy': /^keep$/,
  // Helm never deletes a hook during an upgrade, and `helm template --no-hooks` omits even those that the chart needs.
  'helm.sh/hook': /./,
  [`${FLUX}/prune`]: /^disabled$/,
  [`${FLUX}/reconcile`]: /^disabled$/,
  [`${FLUX}/ssa`]: /^ignore$/,
  // Argo CD reads `Delete` only when it deletes a whole application, but that option marks the same kind of object.
  'argocd.argoproj.io/sync-options': /^(prune|delete)=(false|confirm)$/,
}

/** Describes the annotation or label that protects an object from pruning. Only Flux accepts a label. */
export function keepMarkerOf({ metadata }: KubeObject): string | undefined {
  for (const [key, pattern] of Object.entries(KEEP_VALUES)) {
    for (const type of key.startsWith(FLUX) ? (['annotation', 'label'] as const) : (['annotation'] as const)) {
      const value = metadata?.[`${type}s`]?.[key]
      if (listedValues(value).some((item) => pattern.test(item))) return `the ${type} ${key}: ${value}`
    }
  }
  return undefined
}

/** The items of a comma-separated annotation, in lower case. */
export function listedValues(value: unknown): string[] {
  return typeof value === 'string' ? (value.toLowerCase().match(/[^\s,]+/g) ?? []) : []
}
