import type { JSX } from 'preact'
import { explanationOf, lagOf } from '../journal/explanation.ts'
import { statusOf, waitLabel } from '../served.ts'
import type { PlottedRead } from './track.ts'

const WIDTH_PX = 300

/** A tooltip with a read's details, beside its mark. */
export function ReadTooltip({
  plotted: { entry, value },
  x,
  y,
  width,
}: {
  readonly plotted: PlottedRead
  readonly x: number
  readonly y: number
  readonly width: number
}): JSX.Element {
  const left = Math.max(4, Math.min(x + 14, width - WIDTH_PX - 4))
  const facts: readonly (readonly [string, string | undefined])[] = [
    ['outcome', explanationOf(entry) ?? 'pending'],
    ['cache', lagOf(entry)],
    ['waited', waitLabel(entry)],
    ['requested', entry.resourceVersion === undefined ? 'the latest' : `version ${entry.resourceVersion}`],
    ['returned', entry.givenResourceVersion && `version ${entry.givenResourceVersion}`],
  ]
  return (
    <div class="described" style={{ left, top: y + 14, width: WIDTH_PX }} data-version={value} aria-hidden="true">
      <b>
        {entry.verb} · {statusOf(entry) || '…'}
      </b>
      <code>{entry.url}</code>
      <dl>
        {facts.map(([name, value]) =>
          value === undefined ? null : (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ),
        )}
      </dl>
    </div>
  )
}
