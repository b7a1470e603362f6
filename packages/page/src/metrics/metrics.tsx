import type { JSX } from 'preact'
import { DroppedNote } from '../journal/dropped-note.tsx'
import { usePage } from '../page.ts'
import { completedReads, countByWait, countConsistentLists } from './counts.ts'

/** Summarizes the journal's reads. The server's own metrics would also count those of its controllers. */
export function Metrics(): JSX.Element {
  const { live } = usePage()
  const reads = completedReads(live.journal.value)
  const waits = countByWait(reads)
  const most = Math.max(1, ...waits.map(([, count]) => count))
  return (
    <aside class="metrics">
      <section aria-labelledby="waits-title">
        <h2 id="waits-title">Reads by wait time</h2>
        {reads.length === 0 && <p class="weak">Nothing read yet.</p>}
        <table class="bars" hidden={reads.length === 0}>
          <thead class="unseen">
            <tr>
              <th scope="col">waited</th>
              <th scope="col">reads</th>
            </tr>
          </thead>
          <tbody>
            {waits.map(([bound, count]) => (
              <tr key={bound}>
                <th scope="row">{bound}</th>
                <td>
                  <i style={{ inlineSize: `${(count / most) * 100}%` }} />
                  <span class={count === 0 ? 'none' : ''}>{count.toLocaleString('en')}</span>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      <section aria-labelledby="consistent-title">
        <h2 id="consistent-title">Consistent lists</h2>
        <dl class="counters">
          {countConsistentLists(reads).map(([outcome, count]) => (
            <div key={outcome}>
              <dt>{outcome}</dt>
              <dd>{count.toLocaleString('en')}</dd>
            </div>
          ))}
        </dl>
      </section>
      <DroppedNote />
    </aside>
  )
}
