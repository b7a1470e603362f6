import type { JSX } from 'preact'
import { usePage } from '../page.ts'
import { summaryOf } from './condition.ts'

/** Summarizes the state of the caches in the header. */
export function CacheBadges(): JSX.Element {
  const { live } = usePage()
  return (
    <>
      {summaryOf(live.caches.value).map(([how, label]) => (
        <span key={label} class={`state ${how}`}>
          {label}
        </span>
      ))}
    </>
  )
}
