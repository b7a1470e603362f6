import { createServer } from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { stubClient } from '../../../test/support/stubs/stub-client.ts'
import { connect } from '../../node/connect.ts'
import { sendRawRequest } from './raw-request.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

it('returns an error response as it is, without a pin or a retry', async () => {
  const { kube, requests } = stubClient(() => new Response('busy', { status: 429, headers: { 'retry-after': '1' } }))
  const target = '/api/v1/pods?resourceVersion=0'
  const response = await sendRawRequest(kube.with({ token: 't' }), {
    method: 'GET',
    target,
    headers: { accept: 'a/b' },
  })
  expect([response.status, response.headers.get('retry-after'), await response.text()]).toEqual([429, '1', 'busy'])
  expect(requests.map(({ url, headers }) => [url, ...headers.values()])).toEqual([
    [`http://kube.test${target}`, 'a/b', 'Bearer t'],
  ])
})

it('refreshes credentials once, and then returns the 401', async () => {
  const headers = ({ refresh }: { refresh: boolean }) => ({ authorization: refresh ? 'new' : 'old' })
  const { kube } = stubClient((_, request) => new Response(request.headers.get('authorization'), { status: 401 }), {
    headers,
  })
  const response = await sendRawRequest(kube, { method: 'GET', target: '/api' })
  expect([response.status, await response.text()]).toEqual([401, 'new'])
})

it.each([
  { target: '.other.test/api' },
  { target: '/api/../healthz' },
  { target: '/api/%2E./healthz' },
  { target: '/api/.\t./healthz' },
  { target: '/api\\..\\healthz' },
  { target: '/api', headers: { 'Impersonate-User': 'admin' } },
  { target: '/api', headers: { cookie: 'a' } },
])('refuses %j', async (request) => {
  const { kube, requests } = stubClient(() => new Response())
  await expect(sendRawRequest(kube, { method: 'GET', ...request })).rejects.toThrow(TypeError)
  expect(requests).toEqual([])
})

it('sends bytes through connect(), and does not follow a redirect', async () => {
  const server = createServer((request, response) => request.pipe(response.writeHead(307, { location: '/elsewhere' })))
  const port = await listenOnLoopback(server)
  onTestFinished(() => void server.close())
  const kubeconfig = kubeconfigFile({ server: `http://127.0.0.1:${port}` }, {})
  const body = Uint8Array.of(0xff, 0, 0xfe)
  const response = await sendRawRequest(connect({ kubeconfig }), { method: 'POST', target: '/api', body })
  expect([response.status, new Uint8Array(await response.arrayBuffer())]).toEqual([307, body])
})
