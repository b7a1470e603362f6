import { FakeClock } from '@freshread/core/testing'
import {
  KubernetesObjectApi,
  RequestContext,
  ResponseContext,
  ServerConfiguration,
  createConfiguration,
  wrapHttpLibrary,
} from '@kubernetes/client-node'
import { expect, it } from 'vitest'
import { type Scripted, configMap, scriptedFetch } from '../../../test/support/stubs/scripted.ts'
import { BASE } from '../../../test/support/stubs/scripted-session.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import type { SessionOptions } from '../../session/options.ts'
import { freshReadHttpLibrary } from './http-library.ts'

const THROTTLED: Scripted = { status: 429, body: 'Too many requests', headers: { 'retry-after': '2' } }
const resources = [
  { name: 'configmaps', singularName: 'configmap', kind: 'ConfigMap', namespaced: true, verbs: ['get'] },
]
const DISCOVERY: Scripted = { body: { kind: 'APIResourceList', groupVersion: 'v1', resources } }

function start(script: Scripted[], options: SessionOptions = {}) {
  const clock = new FakeClock(0)
  const { fetch, sent } = scriptedFetch(clock, script)
  const inner = wrapHttpLibrary({
    async send(request) {
      const response = await fetch(request.getUrl())
      const body = { text: () => response.text(), binary: async () => Buffer.alloc(0), stream: () => response.body }
      return new ResponseContext(response.status, Object.fromEntries(response.headers), body)
    },
  })
  const httpApi = freshReadHttpLibrary(new FreshReadSession({ clock, random: () => 0, ...options }), inner)
  return { clock, httpApi, times: () => sent.map(({ at }) => at) }
}

it("retries the discovery of KubernetesObjectApi after the server's delay", async () => {
  const { clock, httpApi, times } = start([THROTTLED, DISCOVERY, configMap('a', '7')])
  const api = new KubernetesObjectApi(createConfiguration({ baseServer: new ServerConfiguration(BASE, {}), httpApi }))
  const read = api.read({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'default' } })
  await clock.step(2000)
  expect((await read).metadata?.name).toBe('a')
  expect(times()).toEqual([0, 2000, 2000])
})

it.each([
  ['/version/', {}, 200],
  ['/api/', {}, 200],
  ['/apis', {}, 200],
  ['/k8s/clusters/c/apis/apps/v1/', {}, 200],
  ['/apis/apps/v1?timeout=32s', { servers: [BASE] }, 200],
  ['/apis/apps/v1', { servers: ['https://other'] }, 429],
  ['/apis/apps/v1', { maxWaitMs: 1000 }, 429],
  ['/readyz', {}, 429],
])('a throttled GET of %s with %j ends with %d', async (path, options, expected) => {
  const { clock, httpApi } = start([THROTTLED, DISCOVERY], options)
  const response = httpApi.send(new RequestContext(BASE + path, 'GET' as never)).toPromise()
  await clock.step(2000)
  expect((await response).httpStatusCode).toBe(expected)
})

it('rejects with the timeout when timeoutMs ends the discovery of KubernetesObjectApi', async () => {
  const { clock, httpApi } = start([{ ...DISCOVERY, after: 5000 }], { timeoutMs: 1000 })
  const api = new KubernetesObjectApi(createConfiguration({ baseServer: new ServerConfiguration(BASE, {}), httpApi }))
  const read = api.read({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }).catch((e: unknown) => e)
  await clock.step(1000)
  expect(await read).toMatchObject({ name: 'TimeoutError', message: expect.stringContaining('after 1000 ms') })
})
