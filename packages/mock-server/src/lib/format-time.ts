let latest = { second: NaN, text: '' }

/** A time in milliseconds since the epoch as Kubernetes writes it. */
export function formatTime(ms: number): string {
  const second = Math.floor(ms / 1000)
  // A write asks for the same second several times, and so do those after it.
  if (second !== latest.second) latest = { second, text: `${new Date(second * 1000).toISOString().slice(0, 19)}Z` }
  return latest.text
}
