import type { JSX } from 'preact'
import { useActiveFaults } from './use-active-faults.ts'

/** Summarizes the faults and latency in the header, because they explain failed or slow requests in every tab. */
export function FaultBadges(): JSX.Element {
  const { value: active = [] } = useActiveFaults()
  const delays = active.flatMap(({ effect }) =>
    typeof effect === 'object' && 'latencyMs' in effect ? effect.latencyMs : [],
  )
  const throttles = active.filter(({ effect }) => typeof effect === 'object' && 'concurrency' in effect)
  const faults = active.length - delays.length - throttles.length
  return (
    <>
      {faults > 0 && <span class="state is-failing">{faults === 1 ? '1 fault' : `${faults} faults`} pending</span>}
      {throttles.length > 0 && <span class="state is-failing">throttled</span>}
      {delays.length > 0 && (
        <span class="state is-late">
          {delays.length === 1 ? `latency ${delays[0]} ms` : `${delays.length} latency rules`}
        </span>
      )}
    </>
  )
}
