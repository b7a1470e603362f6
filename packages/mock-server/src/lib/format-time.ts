let latest = { second: NaN, text: '' }

/** Formats milliseconds since the epoch as a Kubernetes timestamp: RFC 3339 in UTC, in whole seconds. */
export function formatTime(ms: number): string {
  const second = Math.floor(ms / 1000)
  // Cache the last result, because consecutive writes format the same second many times.
  if (second !== latest.second) latest = { second, text: `${new Date(second * 1000).toISOString().slice(0, 19)}Z` }
  return latest.text
}
