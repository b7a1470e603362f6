const clock = new Intl.DateTimeFormat('en-GB', {
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  fractionalSecondDigits: 3,
})

/** Formats a time of day, such as `01:58:42.317`. */
export function clockTime(time: number): string {
  return clock.format(time)
}

/** Formats a duration, such as `3 ms` or `3.02 s`. */
export function duration(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(2)} s`
}
