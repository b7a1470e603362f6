import { delay, systemClock } from '@freshread/core'
import { useEffect, useState } from 'preact/hooks'
import { usePage } from '../page.ts'

const PAUSE_MS = 250

export interface Reloaded<T> {
  readonly value?: T
  /** The message of the last attempt, if it failed. `value` is then the last good result. */
  readonly error?: string
}

/**
 * Calls `load` again whenever the storage or a cache has changed, and after a failure. Calls never overlap.
 *
 * @param when `always` polls without waiting for a change
 */
export function useReloaded<T>(
  load: () => Promise<T>,
  inputs: readonly unknown[],
  when: 'on-change' | 'always' = 'on-change',
): Reloaded<T> {
  const { live } = usePage()
  const [result, setResult] = useState<Reloaded<T>>({})
  useEffect(() => {
    const closed = new AbortController()
    const follow = async (): Promise<void> => {
      let loadedAt: string | undefined
      while (!closed.signal.aborted) {
        const startedAt = performance.now()
        const version = JSON.stringify([live.isConnected.peek(), live.state.peek()])
        if (when === 'always' || version !== loadedAt) {
          const next = await load().then<Reloaded<T>, Reloaded<T>>(
            (value) => ({ value }),
            (error: Error) => ({ error: error.message }),
          )
          if (closed.signal.aborted) return
          loadedAt = next.error === undefined ? version : undefined
          setResult((last) => (next.error === undefined ? next : { ...last, ...next }))
        }
        // Large lists must leave most of the server's time to its other clients.
        await delay(systemClock, PAUSE_MS + 3 * (performance.now() - startedAt))
      }
    }
    setResult({})
    void follow()
    return () => closed.abort()
  }, inputs)
  return result
}
