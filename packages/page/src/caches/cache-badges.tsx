import type { JSX } from 'preact'
import { usePage } from '../page.ts'
import { summaryOf } from './condition.ts'

/** Summarizes the state of the caches in the header. */
export function CacheBadges(): JSX.Element {
  const { live } = usePage()
  // A resource without a cache does not count as one, but a freeze or lag of its own still delays its watches.
  const caches = live.caches.value.filter(
    ({ resource, absence }) => absence !== 'no cache' || live.state.value?.resources[resource],
  )
  return (
    <>
      {summaryOf(caches).map(([how, label]) => (
        <span key={label} class={`state ${how}`}>
          {label}
        </span>
      ))}
    </>
  )
}
