import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { Metrics } from '../metrics/metrics.tsx'
import { usePage } from '../page.ts'
import type { Panel } from '../panels.ts'
import { FirstSteps } from './first-steps.tsx'
import { Timeline } from './timeline.tsx'

/** The timeline and its metrics. They appear only in tabs that enable them, and only when there are reads to draw. */
export function Reads({ panel }: { readonly panel: Panel }): JSX.Element | null {
  const { live, isUnused } = usePage()
  /** Whether the user has expanded or collapsed the timeline, by tab. */
  const opened = useSignal<Readonly<Record<string, boolean>>>({})
  if (isUnused.value) return panel.timeline === 'open' && live.isConnected.value ? <FirstSteps /> : null
  const isOpen = opened.value[panel.id] ?? panel.timeline === 'open'
  // Hide the timeline instead of unmounting it, so that its time range and paused state survive a change of tab.
  return (
    <div class={`top ${isOpen ? '' : 'is-summary'}`} hidden={panel.timeline === undefined}>
      <Timeline isOpen={isOpen} onToggle={() => (opened.value = { ...opened.value, [panel.id]: !isOpen })} />
      <Metrics />
    </div>
  )
}
