import type { Clock } from '@freshread/core'

/** The interval between progress updates. A load that finishes within the first interval prints nothing. */
const INTERVAL_MS = 500

/**
 * Returns a progress callback that shows the number of loaded objects on one terminal line, and erases that line at the
 * end. The callback prints nothing if the output is a file or a pipe.
 */
export function progressOn(
  output: Pick<NodeJS.WriteStream, 'isTTY' | 'write'>,
  now: () => number = () => performance.now(),
): (stored: number, all: number) => void {
  if (!output.isTTY) return () => undefined
  let shown = ''
  let next = now() + INTERVAL_MS
  return (stored, all) => {
    if (stored === all) {
      if (shown !== '') output.write('\r\u001b[K')
      return
    }
    if (now() < next) return
    next = now() + INTERVAL_MS
    shown = `Loaded ${stored} of ${all} objects`
    output.write(`\r\u001b[K${shown}`)
  }
}

/** Shows `label` and the elapsed seconds on one terminal line. Returns a function that erases the line. */
export function showElapsed(
  output: Pick<NodeJS.WriteStream, 'isTTY' | 'write'>,
  clock: Clock,
  label: string,
): () => void {
  if (!output.isTTY) return () => undefined
  let timer: unknown
  const show = (seconds: number): void => {
    output.write(`\r\u001b[K${label}: ${seconds} s `)
    timer = clock.setTimeout(() => show(seconds + 1), 1000)
  }
  show(0)
  return () => {
    clock.clearTimeout(timer)
    output.write('\r\u001b[K')
  }
}
