import type { JSX } from 'preact'
import { withEffect } from './outcome.ts'
import { useActiveFaults } from './use-active-faults.ts'

/** Summarizes the faults and latency in the header, because they explain failed or slow requests in every tab. */
export function FaultBadges(): JSX.Element {
  const { value: active = [] } = useActiveFaults()
  const delays = withEffect(active, 'latencyMs').map(({ effect }) => effect.latencyMs)
  const throttles = withEffect(active, 'concurrency')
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
