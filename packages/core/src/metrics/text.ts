/* Helpers that print the Prometheus text format exactly as the Prometheus Go client does. */

/**
 * Formats a number like Go's `strconv.FormatFloat(value, 'g', -1, 64)`. The result has an exponent if the absolute
 * value is at least 1e6 or less than 1e-4.
 */
export function formatFloat(value: number): string {
  if (Number.isNaN(value)) return 'NaN'
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf'
  const size = Math.abs(value)
  if (size === 0 || (size >= 1e-4 && size < 1e6)) return String(value)
  return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2')
}

/**
 * Formats labels as `{a="1",b="2"}`, sorted by name. The `extra` label is appended after the sorted ones. Returns `''`
 * if there are no labels.
 */
export function formatLabels(
  names: readonly string[],
  values: readonly string[],
  extra?: readonly [name: string, value: string],
): string {
  const pairs = names.map((name, i): readonly [string, string] => [name, values[i]!])
  pairs.sort(([a], [b]) => (a < b ? -1 : 1))
  if (extra !== undefined) pairs.push(extra)
  if (pairs.length === 0) return ''
  return `{${pairs.map(([name, value]) => `${name}="${escapeLabelValue(value)}"`).join(',')}}`
}

/** Escapes backslashes and newlines in a HELP line. */
export function escapeHelp(text: string): string {
  return text.replace(/\\/g, '\\\\').replace(/\n/g, '\\n')
}

function escapeLabelValue(value: string): string {
  return value.replace(/\\/g, '\\\\').replace(/\n/g, '\\n').replace(/"/g, '\\"')
}
