import { readFileSync } from 'node:fs'

/**
 * Milliseconds since any moment, without those in which a process of this machine waited for a processor: how long
 * something takes says nothing while others keep it from running. Where no Linux tells (`/proc/pressure`), all of them.
 */
export function calmNow(): number {
  return performance.now() - waitedMs()
}

function waitedMs(): number {
  try {
    return Number(/^some .*total=(\d+)/.exec(readFileSync('/proc/pressure/cpu', 'utf8'))?.[1] ?? 0) / 1000
  } catch {
    return 0
  }
}
