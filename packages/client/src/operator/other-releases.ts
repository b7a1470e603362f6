/*
 * During a rollout, the webhook configurations and a replica can be of different releases, so the API server calls paths
 * that the replica does not have. A 404 would fail those writes. The replica therefore looks up the path's entry in the
 * configuration. It compares that entry with its uncalled webhooks, which it serves but the configuration lacks:
 *
 * | Uncalled webhooks of the same type and resource | Meaning | Response |
 * |---|---|---|
 * | None | The webhook was added or removed | Admits, with a warning to the user and in the log |
 * | They review the same requests as the entry | It was renamed | Runs the matching webhook |
 * | Any other | Unknown: admitting could skip a policy that both releases have | 404 |
 *
 * The response is also 404 in these cases:
 * - The path has no entry, or the operator may not read its configurations.
 * - This release's own manifests register the path. The webhook is then missing by mistake, and admitting requests
 *   would disable its policy permanently.
 */
import { isDeepStrictEqual } from 'node:util'
import type { KubeClient } from '../api/kube-client.ts'
import { isNotFound, isRefusal } from '../api/kube-error.ts'
import type { LabelSelector, ValidatingWebhook } from '../api/types/objects.generated.ts'
import { failureResponse } from '../lib/failure-response.ts'
import { ownSignal } from '../lib/deadline.ts'
import { messageOf } from '../lib/platform.ts'
import { logWarning } from '../lib/warnings.ts'
import { webhookPathsIn } from '../registries/registered-webhooks.ts'
import type { OperatorSettings, ServedWebhook } from './options.ts'
import { withOwnSession } from './own-session.ts'

const TIMEOUT_MS = 4000

type Type = 'mutating' | 'validating'
type Scope = Pick<ValidatingWebhook, 'rules' | 'namespaceSelector' | 'objectSelector' | 'matchConditions'>
/** A result of `admissionWebhook`. */
type Registered = ServedWebhook & { readonly registration: { readonly type: string; readonly webhook: Scope } }

export class OtherReleases {
  readonly #settings: OperatorSettings
  readonly #kube: KubeClient
  /** The webhook last chosen for each entry. It is remembered because the API server briefly calls removed entries. */
  readonly #matches = new Map<string, ServedWebhook>()
  readonly #stopped = new AbortController()

  constructor(settings: OperatorSettings, kube: KubeClient) {
    this.#settings = settings
    this.#kube = withOwnSession(kube)
  }

  /** Ends the lookups, which can outlast their webhook requests. */
  stop(): void {
    this.#stopped.abort()
  }

  /**
   * Chooses a handler for a webhook path that this replica lacks, but that another release may have registered.
   * @param host the request's Host header, which names the Service
   */
  async webhookAt(path: string, host = ''): Promise<ServedWebhook | undefined> {
    if (webhookPathsIn(process.env).includes(path)) return undefined
    const { name, leaderElection } = this.#settings
    const namespace = leaderElection?.namespace ?? this.#kube.namespace ?? 'default'
    // operatorManifests names the configurations after the Service.
    const configuration = /^([a-z\d-]+\.[a-z\d-]+)\.svc\b/.exec(host)?.[1] ?? `${name}.${namespace}`
    const key = configuration + path
    for (const type of ['validating', 'mutating'] as const) {
      const entries = await this.#activeEntries(type, configuration)
      const entry = entries.find((one) => pathOf(one) === path)
      if (!entry) continue
      const match = this.#match(type, entry, entries)
      if (!match) {
        this.#matches.delete(key)
        return undefined
      }
      if (this.#matches.get(key)?.path !== match.path) {
        const outcome = match.path === path ? 'admits its requests unchecked' : `serves it with ${match.path}`
        this.#warn(
          `${configuration} has the webhook ${entry.name}, which "webhooks" of runOperator lacks. This replica ${outcome}`,
        )
      }
      this.#matches.set(key, match)
      break
    }
    return this.#matches.get(key)
  }

  async #activeEntries(type: Type, configuration: string): Promise<ValidatingWebhook[]> {
    try {
      const { webhooks = [] } = await this.#kube
        .resource('admissionregistration.k8s.io/v1', `${type}webhookconfigurations`)
        .get(configuration, { timeoutMs: TIMEOUT_MS, signal: ownSignal(this.#stopped.signal) })
      return webhooks.filter(({ rules }) => rules?.length)
    } catch (error) {
      if (this.#stopped.signal.aborted) return []
      if (!isRefusal(error) && !isNotFound(error)) this.#warn(`cannot read ${configuration}: ${messageOf(error)}`)
      return []
    }
  }

  #match(type: Type, entry: ValidatingWebhook, entries: readonly ValidatingWebhook[]): ServedWebhook | undefined {
    const served = this.#settings.webhookServer!.webhooks
    const called = new Set(entries.map((one) => served.get(pathOf(one))))
    const uncalled = (this.#settings.webhooks as readonly Registered[]).filter(
      (own) => !called.has(own) && own.registration?.type === type && overlaps(own.registration.webhook, entry),
    )
    if (uncalled.length === 0) return admitting(entry)
    // Detect renamed webhooks. `uncalled` has the local webhooks that the configuration lacks, and `unknown` has the
    // entries that this replica lacks. Pair them by position, so that each webhook runs once.
    const unknown = entries.filter((one) => !served.has(pathOf(one)) && overlaps(one, entry))
    const isRenamed = uncalled.every(({ registration }, index) => covers(registration.webhook, unknown[index]))
    return isRenamed ? (uncalled[unknown.indexOf(entry)] ?? admitting(entry)) : undefined
  }

  #warn(message: string): void {
    logWarning(this.#kube.session, 'other release', `FreshRead: ${message}`)
  }
}

function pathOf({ clientConfig }: ValidatingWebhook): string {
  return clientConfig.service?.path ?? ''
}

function overlaps(a: Scope, b: Scope): boolean {
  const [ofA, ofB] = [a, b].map(({ rules = [] }) =>
    rules.flatMap(({ apiGroups = [], resources = [] }) =>
      resources.map((resource) => `${apiGroups.join()}/${resource}`),
    ),
  )
  return ofA!.some((resource) => ofB!.includes(resource))
}

/** Whether `entry` has all of the webhook's rules and selectors. The manifests may have added further conditions. */
function covers(own: Scope, entry: Scope | undefined): boolean {
  if (!entry) return false
  const conditions = conditionsOf(entry)
  return conditionsOf(own).every((condition) => conditions.some((other) => isDeepStrictEqual(condition, other)))
}

function conditionsOf({ rules = [], namespaceSelector, objectSelector, matchConditions = [] }: Scope): unknown[] {
  const terms = (of: string, { matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): unknown[] => [
    ...Object.entries(matchLabels).map((label) => [of, label]),
    ...matchExpressions.map(({ key, operator, values = [] }) => [of, key, operator, values]),
  ]
  return [
    rules.map(({ apiGroups, apiVersions, resources, operations }) => [apiGroups, apiVersions, resources, operations]),
    ...terms('namespace', namespaceSelector),
    ...terms('object', objectSelector),
    ...matchConditions.map(({ expression }) => expression),
  ]
}

function admitting(entry: ValidatingWebhook): ServedWebhook {
  const warnings = [`the webhook ${entry.name} did not run, because this release of its operator does not have it`]
  return {
    path: pathOf(entry),
    async fetch(request) {
      // Require Content-Length, because the webhook server uses it to limit the body's size.
      if (!request.headers.has('content-length'))
        return failureResponse({ code: 411, message: 'Send a Content-Length' })
      const review = (await request.json().catch(() => undefined)) as { request?: { uid?: unknown } } | undefined
      const uid = review?.request?.uid
      if (typeof uid !== 'string') {
        return failureResponse({ code: 400, message: 'Invalid AdmissionReview: request.uid must be a string' })
      }
      const response = { uid, allowed: true, warnings, auditAnnotations: { skipped: warnings[0] } }
      return Response.json({ apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response })
    },
  }
}
