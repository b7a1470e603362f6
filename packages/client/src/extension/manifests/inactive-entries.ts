/*
 * The entries of a webhook configuration should be the same in every release:
 *
 * - A new entry has no caBundle until cert-manager injects it, so its first reviews fail.
 * - If cert-manager injects with server-side apply, it owns a part of each entry. An apply that leaves an entry out then
 *   leaves that part behind, and the API server refuses the incomplete entry.
 *
 * A name that an adjacent release may use therefore gets an entry without rules, which matches no request.
 */
import type { CustomResourceDefinition, ValidatingWebhook } from '../../types.ts'
import { defaultName, namesInVersions } from '../webhooks/default-name.ts'
import type { OperatorManifestsOptions } from './options.ts'
import { clientConfigOf } from './service.ts'

export function inactiveEntries(
  operator: OperatorManifestsOptions,
  type: 'mutating' | 'validating',
  active: readonly ValidatingWebhook[],
): ValidatingWebhook[] {
  const verb = type === 'mutating' ? 'mutate' : 'validate'
  const defined = (operator.resources ?? []).filter((resource) => 'storage' in resource)
  const defaults = defined.flatMap(({ crd }) => {
    const { group, names } = crd.spec
    const usual = usualVersions(crd)
    const versions = [...new Set([...usual, ...crd.spec.versions.map(({ name }) => name)])]
    const own = active.filter(
      ({ rules: [rule] = [] }) => rule?.apiGroups?.[0] === group && rule.resources?.[0]?.split('/')[0] === names.plural,
    )
    return [
      ...usual.map((version) => defaultName(verb, { group, version, resource: names.plural })),
      ...own.flatMap((webhook) => namesInVersions(verb, webhook, versions)),
    ]
  })
  return [...new Set([...defaults, ...(operator.inactiveWebhooks?.[type] ?? [])])]
    .filter((name) => name.length <= 253 && !active.some((webhook) => webhook.name === name))
    .map((name) => ({
      name,
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: clientConfigOf(operator, `/${name}`),
    }))
}

/**
 * Lists the conventional version names (v1alpha1, v1beta1, v1, v2alpha1, ...) up to the CRD's newest version. The list
 * includes versions that the CRD lacks, because an earlier release of the operator may have had webhook entries for
 * them.
 */
function usualVersions({ spec }: CustomResourceDefinition): string[] {
  const usual = Array.from({ length: 9 }, (_, index) =>
    ['alpha1', 'beta1', ''].map((level) => `v${index + 1}${level}`),
  ).flat()
  // An unconventional version, such as v20240101, gets the index -1 and does not extend the list.
  const places = spec.versions.map(({ name }) =>
    usual.indexOf(name.replace(/(alpha|beta)\d+$/, (_, level: string) => `${level}1`)),
  )
  return usual.slice(0, Math.max(...places) + 1)
}
