// `compat/` supports programs that were written against earlier releases. It wraps the current API, and new
// features do not belong here. Start with this file, which expresses the old names and signatures through the current
// ones. Bundlers drop the ones that are unused.
//
// - `options.ts` and `controller-options.ts` translate old options for `FreshReadSession`, `KubeClient` and
//   `Controller`.
// - `legacy-hooks.ts` calls the deprecated `run` and `plan` methods of a session subclass, which
//   `override-detection.ts` finds. `legacy-knowledge.ts` and `legacy-exchange.ts` adapt the old `knowledge` member and
//   the old adapter contract.
// - `client-node-connect.ts` and `client-node-profile.ts` keep the released defaults of the client-node entry point.
// - `released-policy.ts` implements `decide` with the retry policy of earlier releases.
// - `informer-follower.ts` has `followInformer`, which updates TanStack queries from an informer.
// - `deprecated-members.ts` declares the deprecated members that public interfaces inherit.
import { attachFreshRead as attachToAxios } from '../adapters/axios/axios.ts'
import type { HeaderLookup } from '../protocol/headers.ts'
import * as classification from '../retry/classify.ts'
import type { Reason } from '../retry/policy.ts'
import { retryAfterMs } from '../retry/retry-after.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import type { CompatibleExchange, CompatibleView } from './legacy-exchange.ts'
import * as policy from './released-policy.ts'

/** @deprecated Use `FreshReadSession`. */
export const Session: typeof FreshReadSession = FreshReadSession
/** @deprecated Use `FreshReadSession`. */
export type Session = FreshReadSession

/** @deprecated Import it from `@freshread/client/axios`. */
export const attachFreshRead: typeof attachToAxios = attachToAxios

/**
 * Declares members that were required in some releases but not in others. They are optional, so code may omit them.
 * They are typed `any`, so code may call them without checking that they exist. Intersect this type with the real
 * interface, so that implementations are still type-checked.
 */
// oxlint-disable-next-line typescript/no-explicit-any
type UsableIfPresent<Name extends string> = { [Member in Name]?: any }

/**
 * Describes one request that a custom adapter passes to a session. Its `send` method must resolve to an object with
 * `response: { status, headers }`. Also implement either `read`, `heard` and `isBroken`, or the deprecated `view`.
 */
export type Exchange<A> = CompatibleExchange<A> & UsableIfPresent<'read' | 'heard' | 'isBroken' | 'view' | 'share'>

/** The status and headers of an HTTP response. */
export type AnswerView = CompatibleView & UsableIfPresent<'headers' | 'header' | 'json'>

type HeaderFunction = (name: string) => string | null | undefined

/** What the result of an attempt means for the retry policy. */
export interface Outcome extends Omit<classification.Outcome, 'kind'> {
  /** `future-revision`, `broken` and `conflict` occur only with the deprecated signatures of `classify` and `decide`. */
  readonly kind: classification.Outcome['kind'] | 'future-revision' | 'broken' | 'conflict'
  /** @deprecated A disruption budget's 429 has the kind `failed`. */
  readonly disruptionBudget?: boolean
  /** @deprecated A lagging cache's 429 to a pinned read has the kind `behind`. */
  readonly behind?: boolean
}

interface LegacyCounts {
  /** @deprecated Use `earlier`. */
  readonly behind: number
  /** @deprecated Use `earlier`. */
  readonly throttled: number
  /** @deprecated Use `earlier`. */
  readonly broken: number
}

interface LegacyPolicyState extends Omit<policy.PolicyState, 'verb' | 'earlier'>, LegacyCounts {
  readonly verb: 'get' | 'list' | 'write'
  readonly earlier?: undefined
}

/** The state of a request when an attempt ends. */
export type PolicyState = (policy.PolicyState & Partial<LegacyCounts>) | LegacyPolicyState

/** What to do after an attempt. */
export type Decision = policy.Decision & {
  /** @deprecated Use the outcome's `kind`. */
  readonly reason?: Reason
  /** @deprecated Use the action `give-up`. */
  readonly gaveUp?: boolean
}

/**
 * Classifies an HTTP response.
 *
 * @param now milliseconds since the epoch, for a Retry-After that is a date
 * @param pinned whether the session added the request's resource version
 */
export function classify(
  status: number,
  headers: HeaderLookup | undefined,
  body: unknown,
  now: number,
  pinned?: boolean,
): classification.Outcome
/** @deprecated Pass an object with a `get` method, such as `Headers`. */
export function classify(status: number, header: HeaderFunction | undefined, body: unknown, now: number): Outcome
export function classify(
  status: number,
  headers: HeaderLookup | HeaderFunction | undefined,
  body: unknown,
  now: number,
  pinned?: boolean,
): Outcome {
  if (typeof headers === 'function') return classifyLegacy(status, { get: headers }, body, now)
  return classification.classified({ status, headers, body }, now, { source: pinned ? 'pin' : 'caller' }).outcome
}

function classifyLegacy(status: number, headers: HeaderLookup, body: unknown, now: number): Outcome {
  const { outcome } = classification.classified({ status, headers, body }, now)
  const failure = classification.asStatus(body)
  if (status === 409 && failure?.reason !== 'AlreadyExists') return { kind: 'conflict' }
  if (status === 429) {
    return {
      kind: 'throttled',
      hintMs: retryAfterMs(headers, failure?.details?.retryAfterSeconds, now),
      disruptionBudget: outcome.kind === 'failed',
      behind: classification.isVersionTooLarge(body),
    }
  }
  if (outcome.kind !== 'storage-behind') return outcome
  return status === 500 ? { kind: 'future-revision' } : { kind: 'behind', hintMs: undefined }
}

/** The retry policy of release 0.3.0, for a loop of your own. It is pure: time and randomness are part of `state`. */
export function decide(state: PolicyState, outcome: Outcome): Decision {
  if (state.earlier === undefined) return decideLegacy(state, outcome)
  return policy.decide(state, { ...outcome, kind: currentKind(outcome) })
}

function decideLegacy(state: LegacyPolicyState, outcome: Outcome): Decision {
  const kind = outcome.kind === 'behind' && outcome.hintMs === undefined ? 'storage-behind' : currentKind(outcome)
  const earlier = kind === 'behind' || kind === 'throttled' ? state[kind] : state.broken
  const verb = state.verb === 'write' ? 'update' : state.verb
  const { action, ms } = policy.decide({ ...state, verb, earlier }, { ...outcome, kind })
  if (action === 'surface' || action === 'give-up') return { action: 'surface', ms: 0, gaveUp: action === 'give-up' }
  if (outcome.behind) return { action, ms, reason: 'behind' }
  return { action, ms, reason: outcome.kind === 'broken' ? 'broken' : kind }
}

function currentKind({ kind, disruptionBudget }: Outcome): classification.Outcome['kind'] {
  if (kind === 'conflict' || disruptionBudget) return 'failed'
  if (kind === 'future-revision') return 'storage-behind'
  return kind === 'broken' ? 'unavailable' : kind
}
