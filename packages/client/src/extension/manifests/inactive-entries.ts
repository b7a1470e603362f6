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
    const versions = adjacentVersions(crd)
    const own = active.filter(
      ({ rules: [rule] = [] }) => rule?.apiGroups?.[0] === group && rule.resources?.[0]?.split('/')[0] === names.plural,
    )
    return [
      // Only stable versions, because their entries can stay after the version has been removed.
      ...versions
        .filter((version) => /^v\d$/.test(version))
        .map((version) => defaultName(verb, { group, version, resource: names.plural })),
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

/** The CRD's versions, and the stable versions before them, which an earlier release may have had. */
function adjacentVersions({ spec }: CustomResourceDefinition): string[] {
  const names = spec.versions.map(({ name }) => name)
  // A version such as v20240101 is a date, and does not count its predecessors.
  const newest = Math.max(...names.map((name) => Number(/^v(\d)(?!\d)/.exec(name)?.[1] ?? 1)))
  return [...new Set([...Array.from({ length: newest - 1 }, (_, index) => `v${index + 1}`), ...names])]
}
