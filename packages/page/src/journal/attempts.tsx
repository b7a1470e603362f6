import type { ReportedEntry } from '@freshread/mock-server'
import type { JSX } from 'preact'
import { usePage } from '../page.ts'
import { statusOf } from '../served.ts'
import { clockTime, duration } from '../ui/format.ts'

/** Lists all attempts of a request that the client retried. */
export function Attempts({ entry }: { readonly entry: ReportedEntry }): JSX.Element | null {
  const { live, request } = usePage()
  const attempts = attemptsOf(entry, live.journal.value)
  if (attempts.length < 2) return null
  return (
    <section>
      <h3>Attempts</h3>
      <p class="weak">The client sent the same request again when each Retry-After had passed.</p>
      <ol class="tries">
        {attempts.map((each) => (
          <li key={each.id}>
            <button type="button" aria-current={each.id === entry.id} onClick={() => (request.value = each)}>
              {clockTime(each.time)} · {statusOf(each) || 'pending'} · {duration(each.durationMs)}
            </button>
          </li>
        ))}
      </ol>
    </section>
  )
}

/** Follows the server's links between a request and its retry, in both directions. */
function attemptsOf(entry: ReportedEntry, journal: readonly ReportedEntry[]): readonly ReportedEntry[] {
  const attempts = [entry]
  for (const each of journal.toReversed()) if (each.id === attempts[0]!.details.retryOf) attempts.unshift(each)
  for (const each of journal) if (each.details.retryOf === attempts.at(-1)!.id) attempts.push(each)
  return attempts
}
