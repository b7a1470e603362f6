import { readFileSync } from 'node:fs'

/**
 * A monotonic time in milliseconds that stops while any process waits for a CPU, so that a busy machine causes no
 * timeouts. Without Linux's `/proc/pressure`, it is the ordinary time.
 */
export function nowWithoutCpuWaits(): number {
  return performance.now() - waitedMs()
}

function waitedMs(): number {
  try {
    return Number(/^some .*total=(\d+)/.exec(readFileSync('/proc/pressure/cpu', 'utf8'))?.[1] ?? 0) / 1000
  } catch {
    return 0
  }
}
