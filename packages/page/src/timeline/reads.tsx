import { useComputed, useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { Metrics } from '../metrics/metrics.tsx'
import { usePage } from '../page.ts'
import type { Panel } from '../panels.ts'
import { isRead } from '../served.ts'
import { FirstSteps } from './first-steps.tsx'
import { Timeline } from './timeline.tsx'

/** The timeline and its figures, in the tabs that they help and only when there is something to draw. */
export function Reads({ panel }: { readonly panel: Panel }): JSX.Element | null {
  const { live, samples } = usePage()
  /** The user's choice for each tab. */
  const opened = useSignal<Readonly<Record<string, boolean>>>({})
  const isEmpty = useComputed(
    () => !live.journal.value.some(isRead) && live.track.value.landings.length === 0 && !samples.value,
  )
  if (isEmpty.value) return panel.timeline === 'open' && live.isConnected.value ? <FirstSteps /> : null
  const isOpen = opened.value[panel.id] ?? panel.timeline === 'open'
  // Hiding it keeps the time range and a pause while another tab is open.
  return (
    <div class={`top ${isOpen ? '' : 'is-summary'}`} hidden={panel.timeline === undefined}>
      <Timeline isOpen={isOpen} onToggle={() => (opened.value = { ...opened.value, [panel.id]: !isOpen })} />
      <Metrics />
    </div>
  )
}
