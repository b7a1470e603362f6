import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { clearInterval, setInterval } from 'node:timers'

/** `connect()` opens its socket before it creates a request. */
const REQUEST_CHANNELS = ['undici:request:create', 'http.client.request.created', 'net.client.socket']

/**
 * A function that may be faked. @sinonjs/fake-timers, which Jest and vitest use, adds `clock` to each function it
 * replaces.
 */
interface Faked {
  readonly clock?: { runMicrotasks(): void }
}

/**
 * Keeps MSW's sockets working under fake timers. The sockets need `process.nextTick` to connect, and
 * `jest.useFakeTimers()` fakes it. From the first request until real timers are restored, this function therefore keeps
 * running the queued `nextTick` callbacks. It does not advance the fake time.
 */
export function runFakedTicks(): () => void {
  let interval: NodeJS.Timeout | undefined
  const fakeClock = (): Faked['clock'] => (process.nextTick as Faked).clock
  const pause = (): void => {
    clearInterval(interval)
    interval = undefined
  }
  const onRequest = (): void => {
    if (interval !== undefined || fakeClock() === undefined) return
    let clock = fakeClock()
    interval = setInterval(() => {
      clock?.runMicrotasks()
      clock = fakeClock()
      if (clock === undefined) pause()
    }, 1).unref()
  }
  for (const name of REQUEST_CHANNELS) subscribe(name, onRequest)
  return () => {
    for (const name of REQUEST_CHANNELS) unsubscribe(name, onRequest)
    pause()
  }
}
