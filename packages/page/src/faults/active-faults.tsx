import type { JSX } from 'preact'
import type { ActiveFault } from '../dashboard-routes.ts'
import { useActiveFaults } from './use-active-faults.ts'

/** The faults and latency that are in effect, including those that a test has added. */
export function ActiveFaults({ onRemove }: { readonly onRemove: (id: number) => void }): JSX.Element {
  const { value: faults, error } = useActiveFaults()
  return (
    <section class="active" aria-label="Active faults">
      <h2>Active faults</h2>
      {error !== undefined && <p class="bad">{error}</p>}
      {faults?.length === 0 && <p class="weak">None</p>}
      <ul>
        {faults?.map((fault) => (
          <li key={fault.id}>
            <button type="button" aria-label={`Remove: ${describe(fault)}`} onClick={() => onRemove(fault.id)}>
              Remove
            </button>
            <span>{describe(fault)}</span>
          </li>
        ))}
      </ul>
    </section>
  )
}

function describe({ effect, match, remaining }: ActiveFault): string {
  const next = remaining === 1 ? 'the next request' : `the next ${remaining} requests`
  return `${describeEffect(effect)} for ${remaining === undefined ? 'every request' : next}${describeMatch(match)}`
}

function describeEffect(effect: ActiveFault['effect']): string {
  if (effect === 'responder') return 'A custom response'
  if (effect === 'schedule') return 'A schedule'
  if ('concurrency' in effect) {
    const seats = effect.concurrency === 1 ? '1 seat' : `${effect.concurrency} seats`
    return `A throttle with ${seats} and ${effect.serviceMs} ms of service time`
  }
  return 'status' in effect ? `Status ${effect.status}` : `Latency of ${effect.latencyMs} ms`
}

function describeMatch(match: ActiveFault['match']): string {
  if (match === 'predicate') return ' that a function selects'
  const fields = Object.entries(match).map(([name, value]) =>
    name === 'group' && value === '' ? 'the core group' : `${name} "${value}"`,
  )
  return fields.length > 0 ? ` with ${fields.join(', ')}` : ''
}
