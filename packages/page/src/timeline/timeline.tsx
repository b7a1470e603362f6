import { useComputed, useSignal, useSignalEffect } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { DroppedNote } from '../journal/dropped-note.tsx'
import { usePage } from '../page.ts'
import { labelOf, waitLabel, type Served } from '../served.ts'
import { TimelineChart } from './chart.ts'
import { Legend } from './legend.tsx'
import { ReadTooltip } from './read-tooltip.tsx'
import type { PlottedRead, TrackData } from './track.ts'

const WINDOWS = [
  ['30 s', 30_000],
  ['2 min', 120_000],
  ['10 min', 600_000],
] as const

/** Milliseconds between frames, normally and under `prefers-reduced-motion`. */
const FRAME_MS = 50
const REDUCED_MOTION_FRAME_MS = 1000

/** A chart of the storage's and caches' resourceVersions over time, with a mark for each read. */
export function Timeline({
  isOpen,
  onToggle,
}: {
  readonly isOpen: boolean
  readonly onToggle: () => void
}): JSX.Element {
  const page = usePage()
  const { live, request } = page
  const host = useRef<HTMLDivElement>(null)
  const chart = useRef<TimelineChart>(undefined)
  const windowMs = useSignal<number>(WINDOWS[0][1])
  const paused = useSignal<{ readonly time: number; readonly track: TrackData } | undefined>(undefined)
  const hidden = useSignal<ReadonlySet<Served>>(new Set())
  const pointed = useSignal<PlottedRead | undefined>(undefined)
  const isIdle = useSignal(false)

  const track = (): TrackData => paused.peek()?.track ?? live.track.peek()
  const now = (): number => paused.peek()?.time ?? live.now()
  const shown = (): readonly PlottedRead[] => track().plottedReads.filter(({ served }) => !hidden.peek().has(served))

  const redraw = (): void => {
    const { plottedReads, waiting } = track()
    const start = now() - windowMs.peek()
    isIdle.value = waiting.size === 0 && (plottedReads.at(-1)?.end ?? -Infinity) < start
    chart.current?.update()
  }

  useEffect(() => {
    const drawn = new TimelineChart(host.current!, {
      track,
      now,
      windowMs: () => windowMs.peek(),
      isShown: (served) => !hidden.peek().has(served),
      selected: () => pointed.peek()?.entry.id,
    })
    chart.current = drawn
    const isVisible = (): boolean => host.current!.clientWidth > 0
    const refit = (): void => void (isVisible() && drawn.refit())
    const resized = new ResizeObserver(refit)
    resized.observe(host.current!)
    const scheme = matchMedia('(prefers-color-scheme: dark)')
    scheme.addEventListener('change', refit)
    const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')
    let last = 0
    let frame = requestAnimationFrame(function draw(time) {
      frame = requestAnimationFrame(draw)
      if (time - last < (reducedMotion.matches ? REDUCED_MOTION_FRAME_MS : FRAME_MS) || paused.peek() !== undefined)
        return
      last = time
      if (isVisible()) redraw()
    })
    return () => {
      cancelAnimationFrame(frame)
      resized.disconnect()
      scheme.removeEventListener('change', refit)
      drawn.destroy()
    }
  }, [])
  // The animation loop skips a paused chart, so also redraw when the settings or selection change.
  useSignalEffect(() => {
    void [paused.value, windowMs.value, hidden.value, pointed.value]
    redraw()
  })

  const point = (plotted: PlottedRead | undefined): void => void (pointed.value = plotted)
  const onPointerMove = (event: PointerEvent): void => {
    const { left, top } = host.current!.getBoundingClientRect()
    // The pointer can move before the effect has created the chart.
    point(chart.current?.at(event.clientX - left, event.clientY - top))
  }
  const openInJournal = (): void => {
    if (pointed.value === undefined) return
    // A copy counts as a new selection, which the journal's filter must not hide.
    request.value = { ...pointed.value.entry }
    page.open('journal')
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const all = shown()
    const last = all.length - 1
    const index = pointed.value === undefined ? all.length : all.indexOf(pointed.value)
    const targets: Record<string, number> = {
      ArrowLeft: index - 1,
      ArrowRight: index + 1,
      PageUp: index - 10,
      PageDown: index + 10,
      Home: 0,
      End: last,
    }
    if (event.key === 'Escape') point(undefined)
    else if (event.key === 'Enter') openInJournal()
    else if (event.key === ' ') pause()
    else if (Object.hasOwn(targets, event.key)) point(all[Math.max(0, Math.min(last, targets[event.key]!))])
    else return
    event.preventDefault()
  }
  const pause = (): void => {
    paused.value = paused.value === undefined ? { time: live.now(), track: live.track.value.snapshot() } : undefined
  }

  // Subscribe to the journal, because the track is mutated in place whenever the journal changes.
  const count = useComputed(() => (void [live.journal.value, hidden.value, paused.value], shown().length))
  const value = useComputed(() => (pointed.value === undefined ? 0 : shown().indexOf(pointed.value) + 1))
  const spot = pointed.value && chart.current?.spotOf(pointed.value.entry.id)

  return (
    <section class="timeline" aria-labelledby="timeline-title">
      <header>
        <h2 id="timeline-title">Reads by outcome</h2>
        <div class="tools">
          <button
            type="button"
            aria-pressed={page.samples.value !== undefined}
            title="Generate sample ConfigMap reads and writes"
            onClick={() => page.toggleSamples()}
          >
            Sample requests
          </button>
          <button type="button" aria-pressed={paused.value !== undefined} onClick={pause}>
            Pause
          </button>
          <select
            aria-label="Time range"
            value={windowMs.value}
            onChange={(event) => (windowMs.value = Number(event.currentTarget.value))}
          >
            {WINDOWS.map(([name, ms]) => (
              <option key={name} value={ms}>
                {name}
              </option>
            ))}
          </select>
          <button type="button" aria-expanded={isOpen} onClick={onToggle}>
            {isOpen ? 'Hide chart' : 'Show chart'}
          </button>
        </div>
        <p class="caption">
          Each mark is one read. To see reads wait or become stale, freeze a cache and change one of its objects.
        </p>
        <Legend
          hidden={hidden.value}
          onToggle={(served) => (isOpen ? (hidden.value = toggled(hidden.value, served)) : onToggle())}
        />
        {!isOpen && <DroppedNote />}
      </header>
      <div class="plot">
        <div
          ref={host}
          class="chart"
          role="slider"
          tabIndex={0}
          aria-label="Reads on the timeline"
          aria-valuemin={0}
          aria-valuemax={count.value}
          aria-valuenow={value.value}
          aria-valuetext={pointed.value === undefined ? 'none selected' : textOf(pointed.value)}
          onPointerMove={onPointerMove}
          onPointerLeave={() => point(undefined)}
          onBlur={() => point(undefined)}
          onClick={openInJournal}
          onKeyDown={onKeyDown}
        />
        {isIdle.value && <p class="idle">No reads in this time range. Send one, or press Sample requests.</p>}
        {pointed.value !== undefined && spot !== undefined && (
          <ReadTooltip plotted={pointed.value} x={spot.x} y={spot.y} width={host.current!.clientWidth} />
        )}
      </div>
    </section>
  )
}

function toggled(all: ReadonlySet<Served>, served: Served): ReadonlySet<Served> {
  const others = new Set(all)
  if (!others.delete(served)) others.add(served)
  return others
}

/** Describes a read in one sentence, for screen readers. */
function textOf({ entry, served }: PlottedRead): string {
  const wait = waitLabel(entry)
  return `${entry.verb} ${entry.url}: ${entry.status}, ${labelOf(served)}${wait === undefined ? '' : `, waited ${wait}`}`
}
