const SECONDS = { s: 1, m: 60, h: 3600, d: 86_400, y: 31_536_000 }

type Unit = keyof typeof SECONDS

/** Each row means: an age below `limit` (in the unit `of`) is shown in the units `major` and `minor`. */
const RANGES: readonly (readonly [limit: number, of: Unit, major: Unit, minor?: Unit])[] = [
  [2, 'm', 's'],
  [10, 'm', 'm', 's'],
  [3, 'h', 'm'],
  [8, 'h', 'h', 'm'],
  [2, 'd', 'h'],
  [8, 'd', 'd', 'h'],
  [2, 'y', 'd'],
  [8, 'y', 'y', 'd'],
]

/** Formats an age as kubectl does, such as `90s`, `5m30s` or `12d`. */
export function formatAge(ms: number): string {
  if (Number.isNaN(ms)) return '<unknown>'
  // Tolerate a slightly negative age, because the clocks of the client and the server may differ.
  if (ms <= -2000) return '<invalid>'
  const seconds = Math.max(0, Math.floor(ms / 1000))
  const [, , major = 'y', minor] = RANGES.find(([limit, unit]) => seconds < limit * SECONDS[unit]) ?? []
  const rest = minor ? Math.floor((seconds % SECONDS[major]) / SECONDS[minor]) : 0
  return `${Math.floor(seconds / SECONDS[major])}${major}${rest ? `${rest}${minor}` : ''}`
}
