import { delay } from '@freshread/core'
import { lagging } from '../lagging.ts'
import type { Fetch } from '../meter.ts'
import type { Lab } from './lab.ts'

const isWatch = (url: string): boolean => new URL(url).searchParams.has('watch')

/** Delays the responses to writes, or to GETs and lists, by `ms`. The server still handles each request immediately. */
export function withSlow(kind: 'writes' | 'reads', lab: Lab, ms: number): Fetch {
  return async (url, init) => {
    const response = await lab.fetch(url, init)
    const isSlow = init.method === 'GET' ? kind === 'reads' && !isWatch(url) : kind === 'writes'
    if (isSlow) await delay(lab.clock, ms, init.signal ?? undefined)
    return response
  }
}

/** Delivers each watch event `lag.ms` late, while other requests see the current state. */
export function withLaggingWatches(lab: Lab, lag: { ms: number }): Fetch {
  return async (url, init) => {
    const response = await lab.fetch(url, init)
    if (!isWatch(url)) return response
    return new Response(response.body!.pipeThrough(lagging(lab.clock, lag)), response)
  }
}

export function withoutBookmarks(lab: Lab): Fetch {
  return async (url, init) => {
    const response = await lab.fetch(url, init)
    if (!isWatch(url)) return response
    // The mock server never splits an event between chunks.
    const filter = new TransformStream<Uint8Array, Uint8Array>({
      transform(chunk, controller) {
        const events = Buffer.from(chunk).toString()
        controller.enqueue(Buffer.from(events.replaceAll(/^.*"BOOKMARK".*\n/gm, '')))
      },
    })
    return new Response(response.body!.pipeThrough(filter), response)
  }
}
