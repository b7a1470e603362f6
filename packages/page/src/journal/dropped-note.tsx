import type { JSX } from 'preact'
import { usePage } from '../page.ts'

/** Says that the figures beside it omit the requests that a full journal has dropped. */
export function DroppedNote(): JSX.Element | null {
  const { journal, dropped } = usePage().live
  if (dropped.value === 0) return null
  return (
    <p class="dropped weak" title="The journal is full. The server's option journalLimit sets its size">
      Counts cover the last {journal.value.length.toLocaleString('en')} requests, and omit{' '}
      {dropped.value.toLocaleString('en')} that the journal dropped.
    </p>
  )
}
