import type { Line, Trace } from './trace.ts'

const step = 90
const left = 60
const rise = 22
const top = 64

const stored = '#326ce5'
const fresh = '#2a2'
const past = '#c00'
const happened = '#c60'
const legend: Readonly<Record<string, string>> = {
  [stored]: 'storage revision',
  [fresh]: 'response',
  [past]: 'older response',
  [happened]: 'event',
}

const escapes: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }
const escape = (text: string): string => text.replace(/[&<>"]/g, (character) => escapes[character]!)

/**
 * Draws a run as an SVG chart. A line shows the storage's revision over the course of the run. Each response is a dot
 * at the revision that the response returned.
 */
export function drawTrace(trace: Trace): string {
  const lines = trace.folded()
  const revisions = lines.flatMap(({ revision, shown }) => [revision, shown ?? revision])
  const [lowest, highest] = [Math.min(...revisions), Math.max(...revisions)]
  const bottom = top + (highest - lowest) * rise
  const x = (index: number): number => left + index * step
  const y = (revision: number): number => bottom - (revision - lowest) * rise
  const stairs = lines.map(({ revision }, index) => `${index === 0 ? 'M' : 'H'}${x(index)} V${y(revision)}`)
  const path = stairs.join(' ').replace(/^M(\S+) V(\S+)/, 'M$1 $2')
  // Leave room for the longest label. A letter is about six units wide. Labels are rotated by 35°, whose cosine is 0.82
  // and whose sine is 0.57.
  const longest = 6 * Math.max(...lines.map((line) => labelOf(line).length))
  const width = Math.max(x(lines.length - 1) + 0.82 * longest + 20, 560)
  const height = bottom + 0.57 * longest + 50
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" font-family="sans-serif" font-size="11">`,
    '<title>Storage revisions and the revisions that responses returned</title>',
    `<rect width="${width}" height="${height}" fill="#fff"/>`,
    '<text x="10" y="20">',
    ...Object.entries(legend).map(([colour, text]) => `<tspan dx="12" fill="${colour}">●</tspan> ${text}`),
    '</text>',
    ...[...new Set(revisions)].map((one) => `<text x="${left - 12}" y="${y(one) + 4}" text-anchor="end">${one}</text>`),
    `<path d="${path}" fill="none" stroke="${stored}" stroke-width="2"/>`,
    ...lines.map((line, index) => drawLine(line, x(index), y, bottom)),
    '</svg>',
  ].join('\n')
}

function labelOf({ request, text, response }: Line): string {
  return request === undefined || response === undefined ? text : `${request} ${text}`
}

function drawLine(line: Line, x: number, y: (revision: number) => number, bottom: number): string {
  const { time, response, revision, shown = revision } = line
  const label = escape(labelOf(line))
  const mark =
    response === undefined
      ? `<path d="M${x} ${top - 16} V${bottom + 12}" stroke="${happened}" stroke-dasharray="3 3"/>`
      : `<circle cx="${x}" cy="${y(shown)}" r="5" fill="${shown < revision ? past : fresh}"/>`
  return [
    `<g><title>${label}${response === undefined ? '' : `: ${escape(response)}`}</title>`,
    mark,
    `<text x="${x}" y="${top - 22}" text-anchor="middle">${(time / 1000).toFixed(1)} s</text>`,
    `<text transform="translate(${x} ${bottom + 26}) rotate(35)">${label}</text></g>`,
  ].join('')
}
