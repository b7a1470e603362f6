import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { usePage } from '../page.ts'
import { duration } from '../ui/format.ts'
import { samplesOf, sumBy } from './prometheus.ts'

const PERIOD_MS = 1000

interface Figures {
  /** Waits by the bound they stayed under; each has its own only. */
  readonly waits: readonly (readonly [bound: string, count: number])[]
  readonly consistent: ReadonlyMap<string, number>
}

/** How consistent lists can end, by the labels `success` and `fallback` of their counter. */
const ENDS: readonly (readonly [labels: string, name: string])[] = [
  ['true false', 'from the cache'],
  ['true true', 'from the storage instead'],
  ['false skipped', 'refused with 429'],
  ['false false', 'failed'],
  ['false true', 'failed in the storage too'],
]

/** What the server itself counts: how long reads waited, and how lists of the latest state ended. */
export function Metrics(): JSX.Element {
  const figures = useFigures()
  const most = Math.max(1, ...figures.waits.map(([, count]) => count))
  return (
    <aside class="metrics">
      <section aria-labelledby="waits-title">
        <h2 id="waits-title" title="apiserver_watch_cache_read_wait_seconds">
          Reads by wait time
        </h2>
        {figures.waits.length === 0 && <p class="weak">Nothing read yet.</p>}
        <table class="bars" hidden={figures.waits.length === 0}>
          <thead class="unseen">
            <tr>
              <th scope="col">waited</th>
              <th scope="col">reads</th>
            </tr>
          </thead>
          <tbody>
            {figures.waits.map(([bound, count]) => (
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
        <h2 id="consistent-title" title="apiserver_watch_cache_consistent_read_total">
          Consistent lists
        </h2>
        <dl class="counters">
          {ENDS.filter(([labels], index) => index < 3 || figures.consistent.has(labels)).map(([labels, name]) => (
            <div key={labels}>
              <dt>{name}</dt>
              <dd>{(figures.consistent.get(labels) ?? 0).toLocaleString('en')}</dd>
            </div>
          ))}
        </dl>
      </section>
    </aside>
  )
}

function useFigures(): Figures {
  const { cluster, live } = usePage()
  const figures = useSignal<Figures>({ waits: [], consistent: new Map() })
  useEffect(() => {
    let seen: unknown
    const look = async (): Promise<void> => {
      const known = live.journal.peek()
      if (known === seen || document.hidden) return
      seen = known
      const text = await (await cluster.unseen('/metrics')).text()
      figures.value = figuresIn(text)
    }
    const timer = setInterval(() => void look().catch(() => undefined), PERIOD_MS)
    return () => clearInterval(timer)
  }, [])
  return figures.value
}

/** Buckets count what is below their bound; told is what is between two. Small ones are told as one. */
export function figuresIn(text: string): Figures {
  const buckets = sumBy(
    samplesOf(text, 'apiserver_watch_cache_read_wait_seconds_bucket'),
    ({ labels }) => labels['le']!,
  )
  const waits: (readonly [string, number])[] = []
  let below = 0
  for (const [bound, count] of buckets) {
    if (!SHOWN_BOUNDS.has(bound)) continue
    waits.push([bound === '+Inf' ? '> 3 s' : `≤ ${duration(Number(bound) * 1000)}`, count - below])
    below = count
  }
  const consistent = sumBy(
    samplesOf(text, 'apiserver_watch_cache_consistent_read_total'),
    ({ labels }) => `${labels['success']} ${labels['fallback']}`,
  )
  return { waits, consistent }
}

const SHOWN_BOUNDS: ReadonlySet<string> = new Set(['0.005', '0.05', '0.1', '0.2', '0.4', '0.8', '1.5', '3', '+Inf'])
