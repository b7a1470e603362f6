import type { JSX } from 'preact'
import { completedReads } from '../metrics/counts.ts'
import { usePage } from '../page.ts'
import { SERVED, servedOf, type Served } from '../served.ts'

/** The outcomes that have occurred, with their counts and meanings. Each button hides or shows its marks. */
export function Legend({
  hidden,
  onToggle,
}: {
  readonly hidden: ReadonlySet<Served>
  readonly onToggle: (served: Served) => void
}): JSX.Element {
  const { live } = usePage()
  const reads = Map.groupBy(completedReads(live.journal.value), servedOf)
  const outcomes = (Object.keys(SERVED) as (keyof typeof SERVED)[]).filter((served) => reads.has(served))
  return (
    <ul class="legend" aria-label="How reads were served">
      {outcomes.map((served) => (
        <li key={served}>
          <button
            type="button"
            aria-pressed={!hidden.has(served)}
            title={SERVED[served][1]}
            onClick={() => onToggle(served)}
          >
            <i class={`mark ${served}`} aria-hidden="true" />
            {SERVED[served][0]} <b>({reads.get(served)!.length.toLocaleString('en')})</b>
          </button>
          <span class="meaning">{SERVED[served][1]}</span>
        </li>
      ))}
    </ul>
  )
}
