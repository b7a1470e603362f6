import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { clearInterval, setInterval } from 'node:timers'

const REQUEST_CHANNELS = ['undici:request:create', 'http.client.request.created']

/** How @sinonjs/fake-timers, which jest and vitest use, marks a function that it has replaced. */
interface Faked {
  readonly clock?: { runMicrotasks(): void }
}

/**
 * `jest.useFakeTimers()` also fakes `process.nextTick`, without which MSW's sockets never connect. From the first
 * request until the timers are restored, this runs the queued ticks. It does not advance the fake time.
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
