/** The interval between progress updates. A load that finishes sooner prints nothing. */
const INTERVAL_MS = 500

/** Shows the number of loaded objects on one terminal line, and erases it at the end. Prints nothing to a file or pipe. */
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
