// Opens a short watch, and times its first bookmark. The headers prove less, because nginx holds them until the first
// event even if it then passes each event on.
import type { KubeClient } from '@freshread/client'
import { ABSENT_NAME, type Problem, type Reader } from './reader.ts'

export const WATCH_MS = 3000

/** Times from the start of the request. */
export interface WatchTimes {
  readonly kind: 'ok'
  /** The server supports `sendInitialEvents`, and so sends a bookmark at once. */
  readonly expectsBookmark: boolean
  readonly headersMs: number
  readonly bookmarkMs: number | undefined
  readonly endMs: number
}

export async function probeWatch(reader: Reader, kube: KubeClient, path: string): Promise<WatchTimes | Problem> {
  const result = await timeWatch(reader, kube, path, true)
  // An older server rejects `sendInitialEvents`, with a 422 or with an error event.
  return result.kind === 'error' ? timeWatch(reader, kube, path, false) : result
}

async function timeWatch(
  reader: Reader,
  kube: KubeClient,
  path: string,
  expectsBookmark: boolean,
): Promise<WatchTimes | Problem> {
  const query = {
    watch: true,
    fieldSelector: ABSENT_NAME,
    resourceVersion: '0',
    allowWatchBookmarks: true,
    timeoutSeconds: WATCH_MS / 1000,
    ...(expectsBookmark && { sendInitialEvents: true, resourceVersionMatch: 'NotOlderThan' }),
  }
  const start = reader.now
  reader.requests++
  try {
    const body = await kube.stream({ method: 'GET', path, query }, reader.options)
    const headersMs = reader.now - start
    let bookmarkMs: number | undefined
    let text = ''
    for await (const chunk of body as AsyncIterable<Uint8Array>) {
      text += Buffer.from(chunk).toString()
      if (text.includes('"ERROR"')) return { kind: 'error', message: 'the watch ended with an error event' }
      if (text.includes('"BOOKMARK"')) bookmarkMs ??= reader.now - start
    }
    return { kind: 'ok', expectsBookmark, headersMs, bookmarkMs, endMs: reader.now - start }
  } catch (error) {
    return reader.problemOf(error)
  }
}
