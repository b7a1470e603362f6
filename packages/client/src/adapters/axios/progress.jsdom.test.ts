// @vitest-environment jsdom
import { type AxiosProgressEvent, create } from 'axios'
import { beforeEach, expect, it } from 'vitest'
import {
  PODS,
  type RecordingServer,
  type Reply,
  reply,
  startRecordingServer,
  pinnedSession,
} from '../../../test/support/stubs/recording-server.ts'
import { attachFreshRead } from './axios.ts'

const CORS = { 'access-control-allow-origin': '*' }
const WATCH = `${PODS}?watch=1`
const complete = reply(200, 'complete\n', CORS)

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

async function openPage(adapter = 'xhr') {
  const http = create({ baseURL: server.url, proxy: false, adapter })
  attachFreshRead(http, await pinnedSession(server))
  let afterProgress: (() => void) | undefined
  /** Breaks the connection once the page has seen the first line. */
  const interrupted: Reply = (response) => {
    response.writeHead(200, { ...CORS, 'content-type': 'application/json' }).write('first\n')
    afterProgress = () => response.destroy()
  }
  async function read(url: string, ...replies: Reply[]) {
    let text = ''
    const onDownloadProgress = ({ event }: AxiosProgressEvent) => {
      text += event?.currentTarget?.responseText.slice(text.length) ?? ''
      afterProgress?.()
    }
    server.replies.push(...replies)
    const { status, code } = await http.get(url, { onDownloadProgress }).catch((error) => error)
    return { text, outcome: status ?? code }
  }
  return { read, interrupted }
}

it.each([WATCH, '/api/v1/watch/pods', `${PODS}/a/log?follow=true`])(
  'rejects if %s breaks after progress',
  async (url) => {
    const { read, interrupted } = await openPage()
    expect(await read(url, interrupted, complete)).toEqual({ text: 'first\n', outcome: 'ERR_NETWORK' })
  },
)

it.each([
  ['a list through XHR', 'xhr', PODS],
  ["a watch through Node's adapter", 'http', WATCH],
])('retries %s after progress', async (_, adapter, url) => {
  const { read, interrupted } = await openPage(adapter)
  expect((await read(url, interrupted, complete)).outcome).toBe(200)
})

it.each([429, 503])('hides the progress of a %i that is retried', async (status) => {
  const { read } = await openPage()
  expect(await read(WATCH, reply(status, 'busy', CORS), complete)).toEqual({ text: 'complete\n', outcome: 200 })
})

it.each([403, 501])('reports the progress of a final %i', async (status) => {
  const { read } = await openPage()
  expect(await read(WATCH, reply(status, 'failed', CORS))).toEqual({ text: 'failed', outcome: status })
})

it('hides the list with which the session checks a lagging cache', async () => {
  const { read } = await openPage()
  const details = { causes: [{ reason: 'ResourceVersionTooLarge' }] }
  const object = {
    kind: 'Status',
    code: 504,
    reason: 'Timeout',
    message: 'Too large resource version: 7, current: 1',
    details,
  }
  const url = `${WATCH}&sendInitialEvents=true&resourceVersion=0&resourceVersionMatch=NotOlderThan`
  await read(url, reply(200, `${JSON.stringify({ type: 'ERROR', object })}\n`, CORS))
  expect((await read(url, reply(200, '{}', CORS), complete)).text).toBe('complete\n')
})
