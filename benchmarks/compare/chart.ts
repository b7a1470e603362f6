/** `ours` is kube-apiserver's figure divided by FreshRead's. */
export interface Bar {
  readonly title: string
  readonly ours: number
}

const LEFT = 250
const WIDTH = 460
const ROW = 26
const TOP = 44
const TICKS = [0.2, 0.5, 1, 2, 5, 10, 20] as const

/** Returns the x coordinate of a ratio on the logarithmic scale. */
function x(ratio: number): number {
  const [least, most] = [TICKS[0], TICKS.at(-1)!]
  const part = Math.log(Math.min(Math.max(ratio, least), most) / least) / Math.log(most / least)
  return Math.round(LEFT + part * WIDTH)
}

/**
 * Draws an SVG bar chart. Bars start at 1×, the real server's figure. The grey text suits light and dark backgrounds.
 */
export function chart(heading: string, bars: readonly Bar[]): string {
  const bottom = TOP + bars.length * ROW
  const ticks = TICKS.map(
    (tick) =>
      `<line x1="${x(tick)}" x2="${x(tick)}" y1="${TOP}" y2="${bottom}" stroke="#888" stroke-opacity="${tick === 1 ? 1 : 0.3}"/>` +
      `<text x="${x(tick)}" y="${bottom + 16}" text-anchor="middle">${tick}×</text>`,
  )
  const rows = bars.map(({ title, ours }, index) => {
    const y = TOP + index * ROW
    const [from, to] = [x(1), x(ours)].toSorted((a, b) => a - b) as [number, number]
    return (
      `<text x="${LEFT - 10}" y="${y + 17}" text-anchor="end">${title}</text>` +
      `<rect x="${from}" y="${y + 5}" width="${Math.max(to - from, 1)}" height="16" rx="2" fill="${ours < 1 ? '#c0392b' : '#326ce5'}"/>` +
      `<text x="${to + 6}" y="${y + 17}">${ours.toPrecision(2)}×</text>`
    )
  })
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${LEFT + WIDTH + 60}" height="${bottom + 28}" font-family="system-ui, sans-serif" font-size="13" fill="#888">`,
    `<text x="10" y="20" font-size="15">${heading}</text>`,
    ...ticks,
    ...rows,
    '</svg>\n',
  ].join('\n')
}
