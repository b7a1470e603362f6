import { isSameMatch, type ActiveFault } from '../dashboard-routes.ts'
import { isEvents } from '../objects/resources.ts'

/** The fields of a form that select requests. */
export type Match = Readonly<Record<string, string>>

/** Describes what is left of a form's last submission, given the faults that the server has now. */
export type Outcome = (active: readonly ActiveFault[]) => string

export function failureOutcome(status: number, match: Match): Outcome {
  return (active) => {
    const left = matching(active, match, 'status')
      .filter(({ effect }) => effect.status === status)
      .reduce((sum, { remaining = 0 }) => sum + remaining, 0)
    if (left === 0) return `The injected ${status}s are used up or removed.`
    return `${left === 1 ? 'The next matching request' : `The next ${left} matching requests`} will return ${status}.`
  }
}

export function latencyOutcome(match: Match): Outcome {
  return (active) => {
    const [own] = matching(active, match, 'latencyMs')
    const others = withEffect(active, 'latencyMs').filter((fault) => fault !== own && mayOverlap(fault.match, match))
    if (others.length === 0) {
      return own ? `Matching requests take ${own.effect.latencyMs} ms longer.` : 'Matching requests are not delayed.'
    }
    const rules = others.length === 1 ? 'the other latency rule' : 'the other latency rules'
    return own
      ? `Matching requests take ${own.effect.latencyMs} ms longer, plus the delay of ${rules} that they match.`
      : `Matching requests are delayed only by ${rules} that they match.`
  }
}

export function throttleOutcome(match: Match): Outcome {
  return (active) => {
    const [own] = matching(active, match, 'concurrency')
    if (own === undefined) return 'The throttle has been removed.'
    const hasOthers = withEffect(active, 'concurrency').some((fault) => fault !== own && mayOverlap(fault.match, match))
    return `Matching requests get 429 if no seat is free${hasOthers ? ', here or in another throttle that they match' : ''}.`
  }
}

export function dropOutcome(
  count: number,
  { expired, resource = '' }: { readonly expired: boolean; readonly resource: string | undefined },
): Outcome {
  const dropped = count === 0 ? 'No open watch matched.' : `${count === 1 ? '1 watch' : `${count} watches`} dropped.`
  const scope = isEvents({ name: resource }) ? ' That covers both API groups of Events, which share their storage.' : ''
  return () => dropped + scope + (expired ? ' A new watch from an earlier version gets 410.' : '')
}

type EffectField = 'status' | 'latencyMs' | 'concurrency'
type FaultWith<Field extends EffectField> = ActiveFault & { readonly effect: Readonly<Record<Field, number>> }

/** Returns the faults of one kind, which is named by a field of its effect. */
export function withEffect<Field extends EffectField>(
  active: readonly ActiveFault[],
  field: Field,
): FaultWith<Field>[] {
  return active.filter((fault): fault is FaultWith<Field> => typeof fault.effect === 'object' && field in fault.effect)
}

/** Returns the faults of one kind that have exactly this match, oldest first. */
export function matching<Field extends EffectField>(
  active: readonly ActiveFault[],
  match: Match,
  field: Field,
): FaultWith<Field>[] {
  return withEffect(active, field).filter((fault) => fault.match !== 'predicate' && isSameMatch(fault.match, match))
}

function mayOverlap(a: ActiveFault['match'], b: Match): boolean {
  return a === 'predicate' || Object.entries(b).every(([name, value]) => (a[name] ?? value) === value)
}
