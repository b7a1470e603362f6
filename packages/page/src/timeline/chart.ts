import uPlot from 'uplot'
import 'uplot/dist/uPlot.min.css'
import type { Served } from '../served.ts'
import { Lanes } from './lanes.ts'
import { versionRange } from './range.ts'
import { valueAt, type LagPeriod, type PlottedRead, type Step, type TrackData } from './track.ts'

/** The data and settings that the chart reads on each draw. */
export interface ChartSource {
  readonly track: () => TrackData
  /** The time at the chart's right edge, in milliseconds since the epoch. */
  readonly now: () => number
  readonly windowMs: () => number
  readonly isShown: (served: Served) => boolean
  /** The journal ID of the highlighted read. */
  readonly selected: () => number | undefined
}

/** Where a read was drawn, in CSS pixels from the chart's corner. */
interface Spot {
  readonly x: number
  readonly y: number
  readonly plotted: PlottedRead
}

/** The width reserved for line labels. */
const LABELS_PX = 132
const AXIS_PX = 52
const LANE_PX = 5
const MAX_LANES = 11
/** The maximum distance at which the pointer selects a read. */
const REACH_PX = 14

/** Draws the timeline on a canvas. uPlot draws the axes, and this class draws the lines and reads. */
export class TimelineChart {
  readonly #plot: uPlot
  readonly #host: HTMLElement
  readonly #source: ChartSource
  readonly #lanes = new Lanes(MAX_LANES)
  #spots: Spot[] = []
  #colours = new Map<string, string>()

  constructor(host: HTMLElement, source: ChartSource) {
    this.#host = host
    this.#source = source
    const axis = {
      stroke: () => this.#colour('muted'),
      font: '11px system-ui, sans-serif',
      labelFont: '11px system-ui, sans-serif',
      labelSize: 16,
      ticks: { show: false },
    }
    this.#plot = new uPlot(
      {
        ...this.#size(),
        ms: 1,
        padding: [10, () => (this.#isNarrow ? 12 : LABELS_PX), 0, 0],
        legend: { show: false },
        cursor: { show: false },
        scales: {
          x: { time: true, range: () => [source.now() - source.windowMs(), source.now()] },
          y: { range: () => this.#range() },
        },
        series: [{}, { show: false }],
        axes: [
          {
            ...axis,
            label: 'Time',
            size: 18,
            gap: 2,
            space: 90,
            grid: { show: false },
            values: (_, splits) => splits.map((time) => clockTime.format(time)),
          },
          {
            ...axis,
            label: 'resourceVersion',
            size: AXIS_PX,
            gap: 6,
            space: 34,
            grid: { stroke: () => this.#colour('grid'), width: 1 },
            values: (_, splits) => splits.map((value) => (Number.isInteger(value) ? value.toLocaleString('en') : '')),
          },
        ],
        hooks: { draw: [() => this.#draw()] },
      },
      [[0], [0]],
      host,
    )
  }

  get #isNarrow(): boolean {
    return this.#host.clientWidth < 640
  }

  /** Redraws the chart with the current data. */
  update(): void {
    this.#plot.setData([[0], [0]])
  }

  /** Resizes the chart to its container, and reloads the theme's colours. */
  refit(): void {
    this.#colours = new Map()
    this.#lanes.clear()
    this.#plot.setSize(this.#size())
  }

  /** The read nearest to a point of the chart. */
  at(x: number, y: number): PlottedRead | undefined {
    let nearest: Spot | undefined
    let least = REACH_PX
    for (const spot of this.#spots) {
      const distance = Math.hypot(spot.x - x, spot.y - y)
      if (distance <= least) [nearest, least] = [spot, distance]
    }
    return nearest?.plotted
  }

  /** Where a read is drawn. */
  spotOf(id: number): { readonly x: number; readonly y: number } | undefined {
    return this.#spots.find(({ plotted }) => plotted.entry.id === id)
  }

  destroy(): void {
    this.#plot.destroy()
  }

  #size(): { width: number; height: number } {
    return { width: this.#host.clientWidth, height: this.#host.clientHeight }
  }

  #colour(name: string): string {
    return this.#colours.getOrInsertComputed(name, () =>
      getComputedStyle(this.#host).getPropertyValue(`--${name}`).trim(),
    )
  }

  /** The y-axis range: from the lowest to the highest resourceVersion, padded for the reads' marks. */
  #range(): [number, number] {
    const [low, high] = versionRange(this.#source.track(), this.#source.now() - this.#source.windowMs())
    // Pad by the height of all lanes, but by at most 30% of the chart.
    const share = Math.min(0.3, (8 + MAX_LANES * LANE_PX) / this.#host.clientHeight)
    const room = (Math.max(4, high - low) * share) / (1 - 2 * share)
    return [low - room, high + room]
  }

  #draw(): void {
    const { ctx, bbox } = this.#plot
    const { storage, behind, plottedReads, waiting } = this.#source.track()
    this.#spots = []
    if (storage.length === 0) return
    ctx.save()
    ctx.beginPath()
    ctx.rect(bbox.left, 0, bbox.width + 6 * uPlot.pxRatio, bbox.top + bbox.height)
    ctx.clip()
    ctx.lineJoin = 'round'
    const from = this.#source.now() - this.#source.windowMs()
    const seen = behind.filter(({ end = Infinity }) => end >= from)
    // One fill for all gaps, so that their overlaps are not darker.
    ctx.beginPath()
    for (const one of seen) this.#traceGap(one, storage)
    ctx.fillStyle = this.#colour('gap')
    ctx.fill()
    for (const one of seen) this.#line(one.steps, one.end, this.#colour('behind'), 1.75)
    this.#line(storage, undefined, this.#colour('ink'), 1.75)
    for (const plotted of plottedReads) {
      if (plotted.end! >= from && this.#source.isShown(plotted.served)) this.#plotRead(plotted)
    }
    for (const plotted of waiting.values()) this.#plotRead(plotted)
    ctx.restore()
    if (!this.#isNarrow) this.#label(seen.filter(({ end }) => end === undefined))
  }

  #x(time: number): number {
    return this.#plot.valToPos(time, 'x', true)
  }

  #y(value: number): number {
    return this.#plot.valToPos(value, 'y', true)
  }

  #trace(steps: readonly Step[], end: number): void {
    const { ctx } = this.#plot
    let y = this.#y(steps[0]!.value)
    ctx.moveTo(this.#x(steps[0]!.time), y)
    for (const step of steps) {
      const x = this.#x(step.time)
      ctx.lineTo(x, y)
      y = this.#y(step.value)
      ctx.lineTo(x, y)
    }
    ctx.lineTo(this.#x(end), y)
  }

  #line(steps: readonly Step[], end: number | undefined, colour: string, width: number): void {
    const { ctx } = this.#plot
    ctx.beginPath()
    this.#trace(steps, end ?? this.#source.now())
    ctx.strokeStyle = colour
    ctx.lineWidth = width * uPlot.pxRatio
    ctx.stroke()
  }

  /** Outlines the lag between a cache's line and the storage's line. */
  #traceGap({ steps, end = this.#source.now() }: LagPeriod, storage: readonly Step[]): void {
    const { ctx } = this.#plot
    const began = steps[0]!.time
    const first = { time: began, value: valueAt(storage, began) }
    const above = [first, ...storage.filter(({ time }) => time > began && time < end)]
    this.#trace(above, end)
    for (let i = steps.length - 1; i >= 0; i--) {
      const y = this.#y(steps[i]!.value)
      ctx.lineTo(this.#x(steps[i + 1]?.time ?? end), y)
      ctx.lineTo(this.#x(steps[i]!.time), y)
    }
    ctx.closePath()
  }

  /** Draws a read: a bar on the cache's line for its wait, and a mark where it completed. */
  #plotRead(plotted: PlottedRead): void {
    const { ctx } = this.#plot
    const { entry, served, cache, value } = plotted
    const ratio = uPlot.pxRatio
    const end = plotted.end ?? this.#source.now()
    const lane = this.#lanes.of(plotted, this.#source.windowMs() / (this.#plot.bbox.width / ratio))
    const isAbove = served === 'storage' || served === 'fallback'
    const offset = (8 + lane * LANE_PX) * ratio
    const x = this.#x(end)
    const y = this.#y(value) + (isAbove ? -offset : offset)
    const colour = this.#colour(served)
    ctx.fillStyle = ctx.strokeStyle = colour
    const began = this.#x(entry.time)
    if (x - began > 3 * ratio) {
      const waitedAt = this.#y(cache) + offset
      ctx.globalAlpha = 0.45
      ctx.fillRect(began, waitedAt - ratio, x - began, 2 * ratio)
      // Connect the bar to the mark.
      ctx.fillRect(x - ratio / 2, y, ratio, waitedAt - y)
      ctx.globalAlpha = 1
    }
    const isSelected = this.#source.selected() === entry.id
    mark(ctx, served, x, y, (isSelected ? 5 : 2.6) * ratio)
    if (isSelected) {
      ctx.lineWidth = 1.5 * ratio
      ctx.strokeStyle = this.#colour('ink')
      ctx.stroke()
    }
    this.#spots.push({ x: x / ratio, y: y / ratio, plotted })
  }

  /** Labels the end of each line, without overlaps. The "held back" count matches the Caches table. */
  #label(open: readonly LagPeriod[]): void {
    const { ctx, bbox } = this.#plot
    const ratio = uPlot.pxRatio
    const track = this.#source.track()
    const { value: version } = track.storage.at(-1)!
    const storage = {
      value: version,
      name: 'storage',
      detail: `version ${version.toLocaleString('en')}`,
      colour: 'ink',
    }
    const labels = [...Map.groupBy(open, ({ steps }) => steps.at(-1)!.value)]
      .map(([value, periods]) => {
        const resources = periods.map(({ resource }) => resource)
        const held = track.caches.reduce(
          (sum, cache) => sum + (resources.includes(cache.resource) ? cache.pending : 0),
          0,
        )
        return {
          value,
          name: namesOf(resources),
          detail: `${held.toLocaleString('en')} held back`,
          colour: 'behind-text',
        }
      })
      .sort((a, b) => b.value - a.value)
    ctx.font = `${11 * ratio}px system-ui, sans-serif`
    ctx.textAlign = 'left'
    ctx.textBaseline = 'middle'
    let lowest = -Infinity
    for (const { value, name, detail, colour } of [storage, ...labels.slice(0, 5)]) {
      const y = Math.max(this.#y(value), lowest + 27 * ratio)
      lowest = y
      ctx.fillStyle = this.#colour(colour)
      const x = bbox.left + bbox.width + 10 * ratio
      ctx.fillText(name, x, y - 6 * ratio, (LABELS_PX - 14) * ratio)
      ctx.fillStyle = this.#colour('muted')
      ctx.fillText(detail, x, y + 7 * ratio)
    }
  }
}

const clockTime = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit', second: '2-digit' })

function namesOf(resources: readonly string[]): string {
  const [first] = resources
  if (resources.length === 1) return first!
  return resources.length > 12 ? `${resources.length} caches` : `${first} +${resources.length - 1}`
}

/** Draws a shape that depends on the outcome, so that the chart does not rely on colour alone. */
function mark(ctx: CanvasRenderingContext2D, served: Served, x: number, y: number, r: number): void {
  ctx.beginPath()
  if (served === 'storage') ctx.rect(x - r, y - r, 2 * r, 2 * r)
  else if (served === 'stale') cross(ctx, x, y, r * 1.8)
  else if (served === 'fallback') polygon(ctx, x, y, r * 1.5, 4, 0)
  else if (served === 'direct') polygon(ctx, x, y, r * 1.5, 3, 0)
  else if (served === 'late') polygon(ctx, x, y, r * 1.5, 3, Math.PI / 2)
  else if (served === 'refused') polygon(ctx, x, y, r * 1.5, 3, -Math.PI / 2)
  else ctx.arc(x, y, r * 1.1, 0, 2 * Math.PI)
  ctx.fill()
}

function cross(ctx: CanvasRenderingContext2D, x: number, y: number, r: number): void {
  ctx.save()
  ctx.translate(x, y)
  ctx.rotate(Math.PI / 4)
  ctx.rect(-r, -r / 4, 2 * r, r / 2)
  ctx.rect(-r / 4, -r, r / 2, 2 * r)
  ctx.restore()
}

function polygon(ctx: CanvasRenderingContext2D, x: number, y: number, r: number, corners: number, turn: number): void {
  for (let i = 0; i < corners; i++) {
    const angle = turn + (i * 2 * Math.PI) / corners
    ctx.lineTo(x + r * Math.cos(angle), y + r * Math.sin(angle))
  }
  ctx.closePath()
}
