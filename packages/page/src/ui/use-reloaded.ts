import { delay, systemClock } from '@freshread/core'
import { useEffect, useMemo, useState } from 'preact/hooks'
import { usePage } from '../page.ts'

const PAUSE_MS = 250
/** A call that spans an open dialog or a suspended computer seems slow, and must not delay the next one for minutes. */
const MAX_COUNTED_MS = 2000
/** How soon `load` is called again without a change. A server that was reset can reach the same versions again. */
const REFRESH_MS = { once: Infinity, 'on-change': 10_000, 'each-second': 750, always: 0 }

export interface Reloaded<T> {
  readonly value?: T
  /** The message of the last attempt, if it failed. `value` is then the last good result. */
  readonly error?: string
}

/**
 * Calls `load` again whenever the storage or a cache has changed, and after a failure. Calls never overlap.
 *
 * @param when `always` polls without waiting for a change. `each-second` keeps ages current while the page is visible,
 * and slows down if `load` is slow. `once` is for a value that cannot change
 */
export function useReloaded<T>(
  load: () => Promise<T>,
  inputs: readonly unknown[],
  when: keyof typeof REFRESH_MS = 'on-change',
): Reloaded<T> {
  const { live } = usePage()
  // A result belongs to its inputs, so that not even one render shows it for others.
  const current = useMemo<{ result: Reloaded<T> }>(() => ({ result: {} }), inputs)
  const [, render] = useState<Reloaded<T>>()
  useEffect(() => {
    const closed = new AbortController()
    const follow = async (): Promise<void> => {
      let loadedAt: string | undefined
      let refreshAt = 0
      while (!closed.signal.aborted) {
        const startedAt = performance.now()
        const tookMs = (): number => Math.min(performance.now() - startedAt, MAX_COUNTED_MS)
        const version = JSON.stringify([live.isConnected.peek(), live.state.peek()])
        if (when === 'always' || version !== loadedAt || (startedAt >= refreshAt && !document.hidden)) {
          const next = await load().then<Reloaded<T>, Reloaded<T>>(
            (value) => ({ value }),
            (error: Error) => ({ error: error.message }),
          )
          if (closed.signal.aborted) return
          loadedAt = next.error === undefined ? version : undefined
          refreshAt = startedAt + REFRESH_MS[when] + 10 * tookMs()
          current.result = next.error === undefined ? next : { ...current.result, ...next }
          render(current.result)
          if (when === 'once') return
        }
        // Large lists must leave most of the server's time to its other clients.
        await delay(systemClock, PAUSE_MS + 3 * tookMs())
      }
    }
    void follow()
    return () => closed.abort()
  }, [current])
  return current.result
}
