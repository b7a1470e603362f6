import { MemoryKV } from '@freshread/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { WIDGETS, widgetDefinition } from '../../test/widgets.ts'
import { kubeServerOver } from '../server/kube-server.ts'
import type { HelperAnswer } from '../server/pipeline/helper.ts'
import { ADMIN } from '../apiserver/resources/users.ts'
import { MutableRegistry } from '../apiserver/resources/mutable-registry.ts'
import type { KubeRequest } from '../apiserver/endpoints/wire/message.ts'
import { Server } from '../server/server.ts'
import { HelperThread } from './helper-thread.ts'

/** Ends at the first request it is asked to answer, and says at the others what number they have. */
const PROGRAM = `
  import { parentPort } from 'node:worker_threads'
  parentPort.on('message', ({ i, m, a }) => {
    if (m !== 'answer') return
    if (a[0] === 1) throw new Error('broken')
    parentPort.postMessage({ t: 's', i, r: { response: { status: 200, headers: {} }, trace: { waitedMs: a[0] } } })
  })`

it('answers an error for a request that ends the thread, and goes on with another thread', async () => {
  const kv = new MemoryKV()
  const registry = new MutableRegistry([])
  const program = new URL(`data:text/javascript,${encodeURIComponent(PROGRAM)}`)
  const helper = new HelperThread(program, {}, { registry, kv: () => kv, afterWrite: () => undefined })
  onTestFinished(() => helper.retire())
  const request: KubeRequest = {
    method: 'POST',
    path: '/',
    query: '',
    headers: {},
    signal: new AbortController().signal,
  }
  await expect(helper.answer(request, ADMIN)).rejects.toMatchObject({
    status: { code: 500, message: 'Internal error occurred: broken' },
  })
  expect(await helper.answer(request, ADMIN)).toMatchObject({ response: { status: 200 }, trace: { waitedMs: 2 } })
})

describe('a server with a helper', () => {
  const given: string[] = []
  const helper = {
    answer: async ({ path }: KubeRequest): Promise<HelperAnswer> => {
      given.push(path)
      return { response: { status: 200, headers: {}, body: new TextEncoder().encode('{}') }, trace: {} }
    },
    retire: () => undefined,
  }

  it('leaves to it what is large, on its way in or stored, or nested deeply', async () => {
    const server = kubeServerOver(new Server({}, { helper: () => helper }))
    onTestFinished(() => server.close())
    const send = (method: string, path: string, type: string, body: string): Promise<Response> =>
      server.fetch(path, { method, headers: { 'content-type': `application/${type}` }, body })
    const maps = '/api/v1/namespaces/default/configmaps'
    const map = (name: string, length: number): string =>
      JSON.stringify({ kind: 'ConfigMap', apiVersion: 'v1', metadata: { name }, data: { a: 'a'.repeat(length) } })
    await send('POST', maps, 'json', map('small', 10))
    await server.load(map('large', 100_000))
    expect(given).toEqual([])
    await send('POST', maps, 'json', map('other', 100_000))
    await send('PATCH', `${maps}/small`, 'merge-patch+json', '{}')
    await send('PATCH', `${maps}/large`, 'merge-patch+json', '{}')
    await server.fetch(`${maps}/large`)
    await server.load(widgetDefinition({ 'x-kubernetes-preserve-unknown-fields': true }))
    const deep = '{"a":'.repeat(9000) + '1' + '}'.repeat(9000)
    await send(
      'POST',
      WIDGETS,
      'json',
      `{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"a"},"spec":${deep}}`,
    )
    expect(given).toEqual([maps, `${maps}/large`, WIDGETS])
  })
})
