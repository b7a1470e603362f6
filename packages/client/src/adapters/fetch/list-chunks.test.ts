import { expect, it } from 'vitest'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { wrapFetch } from './fetch.ts'

const PODS = 'https://kube.test/api/v1/namespaces/default/pods'
const CACHED = `${PODS}?resourceVersion=0`
const LIST = {
  kind: 'PodList',
  metadata: { resourceVersion: '12345' },
  items: [{ metadata: { name: 'é'.repeat(50) } }],
}

function inChunks(size: number) {
  const bytes = new TextEncoder().encode(JSON.stringify(LIST))
  const urls: string[] = []
  const fetch = async (url: unknown) => {
    urls.push(String(url))
    const start = (body: ReadableByteStreamController) => {
      for (let at = 0; at < bytes.length; at += size) body.enqueue(bytes.slice(at, at + size))
      body.close()
    }
    return new Response(new ReadableStream({ type: 'bytes', start }), {
      headers: { 'content-type': 'application/json' },
    })
  }
  return { urls, fetch: wrapFetch(fetch, new FreshReadSession({ share: true })) }
}

it.each([1, 7, 51, 1000])('learns the version of a list in chunks of %i bytes', async (size) => {
  const { fetch, urls } = inChunks(size)
  expect(await (await fetch(CACHED)).json()).toEqual(LIST)
  await fetch(CACHED)
  expect(urls[1]).toContain('resourceVersion=12345&')
})

it('gives each caller of a shared list its own bytes', async () => {
  const { fetch, urls } = inChunks(16)
  const [first, ...others] = await Promise.all([fetch(CACHED), fetch(CACHED), fetch(CACHED)])
  for await (const chunk of first.body!) chunk.fill(0)
  expect(await Promise.all(others.map((response) => response.json()))).toEqual([LIST, LIST])
  expect(urls).toHaveLength(1)
})

it('returns a list that can be cloned', async () => {
  const response = await inChunks(16).fetch(CACHED)
  expect(await Promise.all([response.clone().json(), response.json()])).toEqual([LIST, LIST])
})
