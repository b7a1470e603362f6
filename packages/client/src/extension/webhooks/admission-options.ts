import type { KubeObject, ResourceType, Scale } from '../../index.ts'
import {
  type Rule,
  type Rules,
  isRecord,
  matching,
  ofType,
  oneOf,
  validateOptions,
  wholeNumber,
} from '../../lib/validate.ts'
import type { LabelSelector, LabelSelectorRequirement, MatchCondition, MutatingWebhook, UserInfo } from '../../types.ts'
import { WEBHOOK_NAME, defaultName } from './default-name.ts'
import type { DefinedResource } from './refinements.ts'

export const OPERATIONS = ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'] as const
type Operation = (typeof OPERATIONS)[number]

interface NamedResource {
  readonly apiVersion: string
  /** The plural, such as `pods`. */
  readonly resource: string
}

export type AdmissionTarget = DefinedResource | NamedResource

type ObjectOfTarget<Target> = Target extends NamedResource
  ? ResourceType<Target['apiVersion'], Target['resource']>
  : NonNullable<Target['~object' & keyof Target]>

/** Makes an unknown built-in resource a type error. The API server would accept its webhook, and never call it. */
type KnownResource<Target> = Target extends {
  readonly apiVersion: infer ApiVersion extends string
  readonly resource: infer Plural
}
  ? ApiVersion extends `${string}.${string}`
    ? unknown
    : string extends ApiVersion | Plural
      ? unknown
      : keyof ObjectOfTarget<Target> extends keyof KubeObject
        ? { readonly error: 'This built-in API version has no such resource; use the plural, such as "deployments"' }
        : unknown
  : unknown

type WithMetadata<T> = T & { metadata: NonNullable<T['metadata' & keyof T]> }

/** The object that the API server sends for a resource or one of its subresources. */
type Admitted<Target, Subresource> = Subresource extends undefined | 'status' | 'ephemeralcontainers' | 'resize'
  ? WithMetadata<ObjectOfTarget<Target>>
  : Subresource extends 'scale'
    ? WithMetadata<Scale>
    : KubeObject & Record<string, unknown>

/** A reason to deny a request. */
export interface AdmissionProblem {
  /** The path of the invalid field, such as `spec.ports[0].name`. Leave it out if no field is at fault. */
  readonly field?: string | undefined
  readonly message: string
}

/** The request that a `validate` or `mutate` function is called for. */
export interface AdmissionContext<T = KubeObject> {
  readonly operation: Operation
  /** The object's name, also in a `deleteCollection`. Empty if the API server has yet to generate it. */
  readonly name: string
  /** `undefined` for a cluster-scoped object. */
  readonly namespace: string | undefined
  /** The stored object, for an UPDATE or DELETE. */
  readonly oldObject: T | undefined
  /** The user who sent the request. */
  readonly userInfo: UserInfo
  /** Whether the request is a dry run. If so, your function must have no side effects. */
  readonly dryRun: boolean
  /** Aborts when the review times out or the API server disconnects. */
  readonly signal: AbortSignal
  /** Adds a warning, which kubectl prints whether or not the request is admitted. */
  readonly warn: (message: string) => void
}

/** The request that a `mutate` function is called for. */
export interface MutationContext<T = KubeObject> extends AdmissionContext<T> {
  /** Denies the request with 403 and a message that the user sees. It throws, so the rest of the function does not run. */
  readonly deny: (message: string) => never
}

type Callback<T, Result, Context = AdmissionContext<T>> = (object: T, context: Context) => Result | Promise<Result>

/**
 * Options of {@link admissionWebhook}.
 *
 * To check other objects without a request for each review, read them from a view of a `KubeCache`. It can lag behind
 * other clients' writes, and needs permission to `get`, `list` and `watch`. Pass the review's `signal` to each read, or
 * its wait for a lagging cache can outlast the review.
 *
 * An admission review may have up to 7 MiB. A conversion review may have up to 256 MiB, because it can hold a whole
 * list. `runOperator` also refuses a review that exceeds 4% of its heap limit. With the generated Deployment, that is
 * 8 MiB.
 */
export interface AdmissionWebhookOptions<
  Target extends AdmissionTarget = AdmissionTarget,
  Subresource extends string | undefined = undefined,
> {
  /**
   * A result of `defineResource`, or a resource such as `{ apiVersion: 'apps/v1', resource: 'deployments' }`. Your
   * functions always receive objects in the given `apiVersion`, or in a defined resource's storage version. Writes to
   * other versions are converted first.
   *
   * For a defined resource, a webhook without `mutate` first runs the schemas, which enforces their refinements. It
   * checks a spec only if the request changes it. To check the status, add a webhook with `subresource: 'status'`. A
   * write to the `scale` subresource has no spec to check, so only the CRD's own rules apply to it. Use a CEL rule to
   * restrict the replicas.
   *
   * An unchanged spec is not checked, so that a new rule does not block every update of an existing object. Likewise,
   * finalizers can be removed from a terminating object even if one of its fields already fails `validate`.
   *
   * The API server sends the webhook each write in the storage version. The webhook converts the object back, to check
   * it against the schemas of the version that the client wrote. If `convert.toStorage` loses an invalid value, the
   * conversion itself refuses the write, with 500 instead of 422.
   */
  readonly for: Target & NoInfer<KnownResource<Target>>
  /**
   * Reviews a subresource, such as `status`, `scale` or `exec`, instead of the resource itself.
   *
   * If you omit this option, a `validate` webhook for pod updates also covers `ephemeralcontainers` and `resize`,
   * because those subresources change a pod's spec.
   */
  readonly subresource?: Subresource
  /**
   * Returns the reasons to deny the request. Return an empty array or nothing to admit it. For a DELETE, the function
   * receives the object that would be deleted. Changes to the object have no effect.
   *
   * An update that only removes finalizers from a terminating object is special, so that a new rule cannot block a
   * deletion. The function is then also called with the old object. A problem with a `field` is ignored if both calls
   * return it. To deny such an update anyway, such as for a certain user, return a problem without a `field`.
   */
  readonly validate?: Callback<Admitted<Target, Subresource>, readonly AdmissionProblem[] | void> | undefined
  /**
   * Edits the object in place, and returns nothing. It may receive its own result again, so it must be idempotent. It is
   * not called for an update that only removes finalizers from an object that is being deleted.
   *
   * The API server receives only your changes, so fields that the types do not know are kept.
   *
   * The API server validates a custom resource only afterwards, so a required field may be missing. If the function throws
   * for an object that fails a defined resource's schemas, the denial lists the invalid fields.
   */
  readonly mutate?:
    | Callback<Admitted<Target, Subresource>, void, MutationContext<Admitted<Target, Subresource>>>
    | undefined
  /**
   * The webhook's name, which appears in denials and is also its URL path. Required if a resource has two `validate` or
   * two `mutate` webhooks. Default: a name such as `validate.deployments.v1.apps`.
   */
  readonly name?: string | undefined
  /** Default: CREATE and UPDATE, or CONNECT for the subresources `exec`, `attach`, `portforward` and `proxy`. */
  readonly operations?: readonly Operation[] | undefined
  /**
   * What the API server does if it cannot reach the webhook. A function that fails denies the request in either case.
   * @default 'Fail'
   */
  readonly failurePolicy?: 'Fail' | 'Ignore' | undefined
  /**
   * How many seconds the API server waits, from 1 to 30. Your function times out up to a second earlier, so that the
   * denial arrives in time.
   * @default 10
   */
  readonly timeoutSeconds?: number | undefined
  /** Limits the webhook to namespaces with these labels. */
  readonly namespaceSelector?: LabelSelector | undefined
  /** Limits the webhook to objects with these labels. */
  readonly objectSelector?: LabelSelector | undefined
  /** Limits the webhook to requests for which every CEL expression is true. */
  readonly matchConditions?: MatchCondition[] | undefined
  /**
   * `IfNeeded` calls `mutate` again if a later webhook changes the object.
   * @default 'Never'
   */
  readonly reinvocationPolicy?: 'Never' | 'IfNeeded' | undefined
}

export interface AdmissionSettings {
  /** The resource whose schemas apply. */
  readonly defined: DefinedResource | undefined
  readonly validate: Callback<KubeObject, unknown> | undefined
  readonly mutate: Callback<KubeObject, unknown, MutationContext> | undefined
  readonly webhook: Omit<MutatingWebhook, 'clientConfig'> & { readonly timeoutSeconds: number }
}

type AnyOptions = AdmissionWebhookOptions<AdmissionTarget, string | undefined>

const OWNER = 'admissionWebhook'
const CONNECT_SUBRESOURCES = new Set<string | undefined>(['exec', 'attach', 'portforward', 'proxy'])
const LABEL = String.raw`[a-z\d]([a-z\d-]*[a-z\d])?`

const array: Rule = { expected: 'an array', test: Array.isArray }
const SELECTOR: Rule = { expected: "a label selector, such as { matchLabels: { tier: 'web' } }", test: isRecord }
const SELECTOR_RULES: Rules<LabelSelector> = {
  matchLabels: { expected: 'an object', test: isRecord },
  matchExpressions: array,
}
const EXPRESSION_RULES: Rules<LabelSelectorRequirement> = {
  key: ofType('string'),
  operator: ofType('string'),
  values: array,
}
const CONDITION_RULES: Rules<MatchCondition> = { name: ofType('string'), expression: ofType('string') }

const RULES: Rules<AnyOptions> = {
  for: {
    expected: "a result of defineResource, or an object such as { apiVersion: 'v1', resource: 'pods' }",
    test: isRecord,
  },
  subresource: matching(new RegExp(`^${LABEL}$`), 'a name such as "status"'),
  validate: ofType('function'),
  mutate: ofType('function'),
  name: matching(WEBHOOK_NAME, 'a lower-case domain name of at least three segments, such as "limits.example.com"'),
  operations: {
    expected: `an array of one or more of ${OPERATIONS.join(', ')}`,
    test: (value) => Array.isArray(value) && value.length > 0 && value.every(oneOf(...OPERATIONS).test),
  },
  failurePolicy: oneOf('Fail', 'Ignore'),
  timeoutSeconds: wholeNumber(1, 30),
  namespaceSelector: SELECTOR,
  objectSelector: SELECTOR,
  matchConditions: { expected: 'an array of { name, expression }', test: Array.isArray },
  reinvocationPolicy: oneOf('Never', 'IfNeeded'),
}

const RESOURCE_RULES: Rules<NamedResource> = {
  apiVersion: matching(
    new RegExp(String.raw`^(v1|${LABEL}(\.${LABEL})*/${LABEL})$`),
    'a version such as "v1" or "apps/v1"',
  ),
  resource: matching(
    new RegExp(`^${LABEL}$`),
    'a lower-case plural such as "pods", with any subresource in the option "subresource"',
  ),
}

/** @throws TypeError for a missing, unknown or invalid option */
export function resolveAdmissionSettings(given: object): AdmissionSettings {
  const {
    for: target,
    subresource,
    validate,
    mutate,
    operations,
    ...rest
  } = validateOptions(OWNER, given as AnyOptions, RULES)
  if (!target) throw new TypeError(`${OWNER}: option "for" is required`)
  checkFilters(rest)
  const defined = 'versions' in target && (subresource ?? 'status') === 'status' ? target : undefined
  if (validate && mutate) {
    throw new TypeError(`${OWNER}: pass either "validate" or "mutate", and create a second webhook for the other`)
  }
  if (!validate && !mutate && !defined) throw new TypeError(`${OWNER}: option "validate" or "mutate" is required`)
  if (!validate && operations?.includes('DELETE')) {
    throw new TypeError(`${OWNER}: only "validate" can review a DELETE; remove it from "operations"`)
  }
  if (!mutate && rest.reinvocationPolicy) throw new TypeError(`${OWNER}: option "reinvocationPolicy" needs "mutate"`)

  const { group, version, plural } = addressOf(target)
  const reviewed = operations ?? (CONNECT_SUBRESOURCES.has(subresource) ? ['CONNECT'] : ['CREATE', 'UPDATE'])
  const resource = subresource ? `${plural}/${subresource}` : plural
  const validatesPods = validate && group === '' && resource === 'pods' && reviewed.includes('UPDATE')
  const rule = {
    apiGroups: [group],
    apiVersions: [version],
    resources: validatesPods ? [resource, 'pods/ephemeralcontainers', 'pods/resize'] : [resource],
    operations: [...reviewed],
  }
  const webhook = {
    name: defaultName(mutate ? 'mutate' : 'validate', { group, version, resource: rule.resources[0]! }),
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    matchPolicy: 'Equivalent',
    failurePolicy: 'Fail',
    timeoutSeconds: 10,
    rules: [rule],
    ...rest,
  }
  return { defined, validate, mutate, webhook } as AdmissionSettings
}

/** Refuses unknown fields. The API server would drop them, and an empty selector matches everything. */
function checkFilters(options: Pick<AnyOptions, 'namespaceSelector' | 'objectSelector' | 'matchConditions'>): void {
  for (const name of ['namespaceSelector', 'objectSelector'] as const) {
    const { matchExpressions } = validateOptions(`${OWNER}: ${name}`, options[name], SELECTOR_RULES)
    matchExpressions?.forEach((item, index) =>
      validateOptions(`${OWNER}: ${name}.matchExpressions[${index}]`, item, EXPRESSION_RULES),
    )
  }
  options.matchConditions?.forEach((item, index) =>
    validateOptions(`${OWNER}: matchConditions[${index}]`, item, CONDITION_RULES),
  )
}

function addressOf(target: AdmissionTarget): Record<'group' | 'version' | 'plural', string> {
  if ('versions' in target) return { group: target.group, version: target.storage, plural: target.plural }
  const { apiVersion, resource } = validateOptions(`${OWNER}: for`, target, RESOURCE_RULES)
  if (!apiVersion || !resource) throw new TypeError(`${OWNER}: option "for" must be ${RULES.for.expected}`)
  const [version, group = ''] = apiVersion.split('/').toReversed()
  return { group, version: version!, plural: resource }
}
