// The objects that make the API server call the operator's webhooks.
import type { CustomResourceDefinition, LabelSelector, ValidatingWebhook } from '../../types.ts'
import { inactiveEntries } from './inactive-entries.ts'
import { type OperatorManifest, clusterMetadata } from './manifest.ts'
import { type OperatorManifestsOptions, usesWebhooks } from './options.ts'
import { caInjectionOf, clientConfigOf } from './service.ts'

const NAME_LABEL = 'kubernetes.io/metadata.name'
const CONFIGURATIONS = [
  ['mutating', 'MutatingWebhookConfiguration'],
  ['validating', 'ValidatingWebhookConfiguration'],
] as const

/** Copies a CRD, and points its conversion webhook at the operator's Service. */
export function crdOf(operator: OperatorManifestsOptions, original: CustomResourceDefinition): OperatorManifest {
  const { metadata, spec } = structuredClone(original)
  const name = `${spec.names.plural}.${spec.group}`
  const crd = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { ...metadata, name },
    spec,
  } satisfies OperatorManifest
  if (
    !spec.conversion &&
    spec.versions.length === 1 &&
    (usesWebhooks(operator) || !/^v1(?!\d)/.test(spec.versions[0]!.name))
  ) {
    // Give a CRD with one version a conversion webhook too. The webhook is never called, so its Service need not exist.
    //
    // If the CRD once had more versions, it still has the caBundle that cert-manager injected. An apply cannot remove
    // that field, and the server rejects a caBundle if the conversion strategy is None.
    //
    // The condition above excludes a v1 CRD whose operator has no webhooks, because it probably never had a caBundle.
    const clientConfig = clientConfigOf(operator, `/convert/${name}`)
    spec.conversion = { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig } }
    return crd
  }
  if (!spec.conversion?.webhook) return crd

  const webhook = operator.webhooks?.find(
    ({ registration }) => registration.type === 'conversion' && registration.crd === name,
  )
  if (!webhook) {
    throw new TypeError(
      `operatorManifests: ${name} has conversion functions; add ${spec.names.kind}.conversionWebhook to "webhooks", here and in runOperator`,
    )
  }
  spec.conversion.webhook.clientConfig = clientConfigOf(operator, webhook.path)
  crd.metadata.annotations = { ...metadata?.annotations, ...caInjectionOf(operator) }
  return crd
}

/** One configuration for each type of admission webhook that has entries. */
export function configurationsOf(operator: OperatorManifestsOptions): OperatorManifest[] {
  return CONFIGURATIONS.flatMap(([type, kind]) => {
    const active = (operator.webhooks ?? []).flatMap(({ path, registration }) => {
      if (registration.type !== type) return []
      const webhook = { ...structuredClone(registration.webhook), clientConfig: clientConfigOf(operator, path) }
      // Spell out the server's default scope, or kubectl reports a change or a conflict on every apply.
      for (const rule of webhook.rules ?? []) rule.scope ??= '*'
      if (canBlockRecovery(webhook, operator)) {
        webhook.namespaceSelector = excluding([operator.namespace, 'kube-system'], webhook.namespaceSelector)
      }
      return [webhook]
    })
    const webhooks = [...active, ...inactiveEntries(operator, type, active)]
    const metadata = { ...clusterMetadata(operator), annotations: caInjectionOf(operator) }
    return webhooks.length > 0 ? [{ apiVersion: 'admissionregistration.k8s.io/v1', kind, metadata, webhooks }] : []
  })
}

/** Whether a webhook could block objects that the operator needs in order to start: built-in or cert-manager kinds. */
function canBlockRecovery({ rules = [] }: ValidatingWebhook, { resources = [] }: OperatorManifestsOptions): boolean {
  return rules
    .flatMap(({ apiGroups = [] }) => apiGroups)
    .filter((group) => !resources.some(({ crd }) => crd.spec.group === group))
    .some((group) => !group.includes('.') || group.endsWith('.k8s.io') || group === 'cert-manager.io')
}

/** Returns a selector that also excludes `namespaces`. A namespace that `selector` selects by name stays included. */
function excluding(namespaces: readonly string[], selector: LabelSelector = {}): LabelSelector {
  const { matchLabels, matchExpressions = [] } = selector
  const named = matchExpressions.flatMap(({ key, operator, values = [] }) =>
    key === NAME_LABEL && operator === 'In' ? values : [],
  )
  const values = [...new Set(namespaces)].filter((name) => name !== matchLabels?.[NAME_LABEL] && !named.includes(name))
  if (values.length === 0) return selector
  return { ...selector, matchExpressions: [...matchExpressions, { key: NAME_LABEL, operator: 'NotIn', values }] }
}
