import {
  type Rules,
  checkOption,
  isRecord,
  matching,
  ofType,
  requireOptions,
  validateOptions,
} from '../../lib/validate.ts'
import type { CustomResourceDefinition, PolicyRule } from '../../types.ts'
import { WEBHOOK_NAME } from '../webhooks/default-name.ts'
import type { Webhook } from '../webhooks/webhook.ts'

/**
 * Options of {@link operatorManifests}.
 *
 * The resulting objects are in the order in which to apply them: the Namespace, the CRDs, the ServiceAccount and its roles, the
 * Service and its cert-manager Issuer and Certificate, the Deployment, and the webhook configurations. Without webhooks,
 * there is no Service, Issuer or Certificate. The Deployment has two replicas, which meet the `restricted` Pod Security
 * Standard.
 *
 * Three things are included only so that your operator's next release can be applied over this one:
 * - The webhook configurations have placeholder entries, without rules, for each resource's default webhook names.
 * - A CRD with one version may name a conversion webhook, which is never called.
 * - The operator has permission to `get` its own CRDs and webhook configurations.
 */
export interface OperatorManifestsOptions {
  /** The name of the Deployment, the ServiceAccount and the Service. */
  readonly name: string
  /** The namespace in which the operator runs. */
  readonly namespace: string
  /** The container image. Its program must call `runOperator` with `port: 8080`, and with the same `webhooks`. */
  readonly image: string
  /** The results of `defineResource`, whose CRDs are installed. */
  readonly resources?: readonly { readonly crd: CustomResourceDefinition }[] | undefined
  /**
   * The admission and conversion webhooks that the operator serves. They need cert-manager in the cluster. Before
   * version 1.19, cert-manager stops trusting the old certificate before the pods have the new one, so requests fail
   * briefly at each renewal.
   *
   * While the operator is down, its webhooks could block the objects that it needs to start again. A webhook on a
   * built-in or cert-manager kind therefore skips `namespace` and `kube-system`, including those two Namespace objects.
   * The exception is a namespace that the webhook's `namespaceSelector` selects by name. Kubernetes ignores namespace
   * selectors for other cluster-scoped kinds, so consider `failurePolicy: 'Ignore'` for them.
   */
  readonly webhooks?: readonly Webhook[] | undefined
  /**
   * The names of admission webhooks that an earlier release of your operator had, or that its next release adds. The
   * name of an active webhook is ignored.
   *
   * Each name gets a placeholder entry, without rules, in the webhook configuration. For a future webhook, this lets
   * cert-manager inject its CA before the first call. A removed webhook needs a placeholder because server-side apply
   * cannot delete an entry that cert-manager partly owns.
   *
   * If the operator has any webhook, the default webhook names for `resources` get placeholders automatically, such as
   * `mutate.widgets.v1.example.com`. This covers `v1alpha1`, `v1beta1`, `v1`, `v2alpha1` and so on, up to the CRD's
   * newest version. When you remove any other version, such as `v1alpha2`, list its default webhook names here.
   */
  readonly inactiveWebhooks?: Readonly<Partial<Record<'mutating' | 'validating', readonly string[]>>> | undefined
  /**
   * The operator's permissions in all namespaces, such as the result of the mock server's `rbacRules`.
   *
   * The verbs `get`, `create`, `update` and `patch` on Leases are removed from these rules, because leader election
   * gets its own Role in `namespace`. A rule that also lists or watches Leases keeps `get`. To write Leases in other
   * namespaces, add a rule to the returned ClusterRole.
   */
  readonly rules?: readonly PolicyRule[] | undefined
  /**
   * Includes the Namespace, which `kubectl delete` then removes with everything in it. Pass `false` for a namespace
   * that the operator shares. `default` and the namespaces that start with `kube-` are never included.
   *
   * It defaults to `true` if the namespace is called `NAME` or `NAME-system`, after the operator. Any other namespace
   * requires it. If you change it to `false`, the next apply with `--prune` deletes the namespace.
   */
  readonly createNamespace?: boolean | undefined
}

const OWNER = 'operatorManifests'
const array = { expected: 'an array', test: Array.isArray }
const webhookNames = {
  expected: 'an array of lower-case names with at least three parts, such as "limits.example.com"',
  test: (names: unknown) => Array.isArray(names) && names.every((name) => WEBHOOK_NAME.test(String(name))),
}

// This is a function so that a bundler can drop the rules from programs that only define a resource.
const optionRules = (): Rules<OperatorManifestsOptions> => ({
  name: matching(
    /^[a-z]([a-z\d-]{0,61}[a-z\d])?$/,
    'up to 63 lower-case letters, digits and "-", starting with a letter, such as "my-operator"',
  ),
  namespace: matching(
    /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/,
    'up to 63 lower-case letters, digits and "-", such as "ops"',
  ),
  image: matching(/^\S+$/, 'an image such as "registry.example.com/my-operator:1"'),
  resources: array,
  webhooks: array,
  inactiveWebhooks: { expected: "an object such as { validating: ['limits.example.com'] }", test: isRecord },
  rules: array,
  createNamespace: ofType('boolean'),
})

const POLICY_RULE: Rules<PolicyRule> = {
  verbs: array,
  apiGroups: array,
  resources: array,
  resourceNames: array,
  nonResourceURLs: array,
}

const ITEM_RULES: Rules<Pick<OperatorManifestsOptions, 'resources' | 'webhooks' | 'rules'>> = {
  resources: { expected: 'a result of defineResource()', test: (value) => isRecord(Object(value).crd) },
  webhooks: {
    expected: "a result of admissionWebhook(), or a resource's conversionWebhook",
    test: (value) => isRecord(Object(value).registration),
  },
  rules: {
    expected: 'a rule with the arrays verbs, apiGroups and resources, or verbs and nonResourceURLs',
    test(value) {
      const { verbs, apiGroups, resources, nonResourceURLs } = Object(value) as PolicyRule
      const lists = nonResourceURLs?.length ? [verbs, nonResourceURLs] : [verbs, apiGroups, resources]
      return lists.every((list) => Array.isArray(list) && list.length > 0)
    },
  },
}

/** @throws TypeError for a missing, unknown or invalid option */
export function checkOptions(given: OperatorManifestsOptions): void {
  const options = validateOptions(OWNER, given, optionRules())
  requireOptions(OWNER, options, ['name', 'namespace', 'image'])
  for (const name of ['resources', 'webhooks', 'rules'] as const) {
    // Reject undefined items, such as a missing `conversionWebhook`. `checkOption` allows undefined, so pass null.
    options[name]?.forEach((item, index) => checkOption(OWNER, `${name}[${index}]`, item ?? null, ITEM_RULES[name]))
  }
  // The server would drop a misspelled `resourceNames`, and grant access to every object.
  options.rules?.forEach((rule, index) => validateOptions(`${OWNER}: rules[${index}]`, rule, POLICY_RULE))
  validateOptions(`${OWNER}: inactiveWebhooks`, options.inactiveWebhooks, {
    mutating: webhookNames,
    validating: webhookNames,
  })

  const { resources = [], webhooks = [] } = options
  const crdNames = resources.map(({ crd }) => crd.metadata?.name)
  const paths = webhooks.map(({ path }) => path)
  refuseDuplicate(crdNames, (name) => `"resources" has the CRD ${name} twice; define all its versions in one resource`)
  refuseDuplicate(paths, (path) => `two webhooks have the path ${path}; list each once, and give each its own name`)
  for (const { registration } of webhooks) {
    if (registration.type !== 'conversion' || crdNames.includes(registration.crd)) continue
    throw new TypeError(
      `${OWNER}: "webhooks" has the conversion webhook of ${registration.crd}; add that resource to "resources"`,
    )
  }
}

/** Whether the operator needs a Service and a certificate. */
export function usesWebhooks({ webhooks = [], inactiveWebhooks = {} }: OperatorManifestsOptions): boolean {
  return [webhooks, inactiveWebhooks.mutating, inactiveWebhooks.validating].some((list) => list?.length)
}

function refuseDuplicate<T>(values: readonly T[], describe: (value: T) => string): void {
  const duplicate = values.find((value, index) => values.indexOf(value) < index)
  if (duplicate !== undefined) throw new TypeError(`${OWNER}: ${describe(duplicate)}`)
}
