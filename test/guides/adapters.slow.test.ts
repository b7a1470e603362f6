// Runs the axios samples of docs/client/adapters.md.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type RequestListener, type ServerResponse, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { finished } from 'node:stream/promises'
import type { AxiosInstance, AxiosResponse } from 'axios'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { FreshReadSession, attachFreshRead } from '../../packages/client/src/axios.ts'
import { type ServeOptions, serve } from '../../packages/mock-server/src/hosts/http.ts'
import type { KubeServer } from '../../packages/mock-server/src/index.ts'
import { samplesOf } from '../../scripts/samples.ts'
import { externalTool } from '../support/external-tool.ts'
import { importSample, sampleFolder } from './sample-folder.ts'

type Sample = { http: AxiosInstance; watch: AxiosResponse }

const KUBECTL = externalTool('kubectl')
const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'

const sampleWith = (text: string) => samplesOf('docs/client/adapters.md').find(({ code }) => code.includes(text))!.code

afterEach(() => void vi.unstubAllEnvs().unstubAllGlobals())

async function startCluster(options: ServeOptions = {}) {
  const served = await serve({ tuning: { blockTimeout: 20 }, ...options })
  onTestFinished(() => served.close())
  return served
}

async function listen(handler: RequestListener) {
  const server = createServer(handler).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

/** Attaches the session to a sample's instance, and lists a write that the cache receives only after a 504. */
async function listAfter504(http: AxiosInstance, { control }: KubeServer) {
  const session = new FreshReadSession()
  attachFreshRead(http, session)
  control.freeze()
  session.on('wait', () => control.thaw())
  await http.post(CONFIG_MAPS, { metadata: { name: 'theme' } })
  const { data } = await http.get<{ items: { metadata: { name: string } }[] }>(`${CONFIG_MAPS}?resourceVersion=0`)
  return data.items.map(({ metadata }) => metadata.name)
}

/** The first sample, with a short timeout. */
function threeLines(url: string) {
  const code = sampleWith('attachFreshRead(http').replace('https://cluster', url).replace('10_000', '200')
  return importSample<Sample>(`${code}\nexport { http }`)
}

test.each(['get', 'post'] as const)("axios's timeout ends a %s to a silent server", async (method) => {
  const { http } = await threeLines(await listen(() => {}))
  await expect(http({ method, url: CONFIG_MAPS })).rejects.toMatchObject({ code: 'ECONNABORTED' })
})

test.each([
  ['watch', `${CONFIG_MAPS}?watch=true`],
  ['followed log', '/api/v1/namespaces/default/pods/web/log?follow=true'],
])('a quiet %s needs timeout: 0', async (_, path) => {
  const streams: ServerResponse[] = []
  const url = await listen((_request, response) => {
    response.writeHead(200).flushHeaders()
    streams.push(response)
  })
  const { http } = await threeLines(url)
  vi.stubGlobal('http', http)
  const { watch } = await importSample<Sample>(sampleWith('timeout: 0').replace(`${CONFIG_MAPS}?watch=true`, path))

  // This stream opens later, so the first one has been quiet for longer when it ends.
  const limited = http.get(path, { responseType: 'stream' }).then(({ data }) => finished(data.resume()))
  await expect(limited).rejects.toThrow(/aborted|timeout/)

  streams[0]!.end('{"type":"BOOKMARK"}\n')
  expect(String(Buffer.concat(await watch.data.toArray()))).toBe('{"type":"BOOKMARK"}\n')
})

test('a pod trusts its CA, and sends the current token', async () => {
  const tokens = Object.fromEntries(['old', 'new'].map((name) => [name, { username: name, groups: [] }]))
  const { port, ca, server } = await startCluster({ tls: true, tokens })
  const account = sampleFolder()
  writeFileSync(join(account, 'ca.crt'), ca!)
  writeFileSync(join(account, 'token'), 'old')
  vi.stubEnv('KUBERNETES_SERVICE_HOST', '127.0.0.1').stubEnv('KUBERNETES_SERVICE_PORT', String(port))
  const { http } = await importSample<Sample>(sampleWith('ca.crt').replace(/'\/var\/run.*'/, JSON.stringify(account)))

  expect(await listAfter504(http, server)).toContain('theme')

  writeFileSync(join(account, 'token'), 'new')
  const { data } = await http.post('/apis/authentication.k8s.io/v1/selfsubjectreviews', {})
  expect(data.status.userInfo.username).toBe('new')
})

test.runIf(KUBECTL)('kubectl proxy passes the pin and the 504 on', async () => {
  const { kubeconfig, server } = await startCluster({ tls: true })
  const home = sampleFolder()
  writeFileSync(join(home, 'kubeconfig'), kubeconfig)
  const proxy = spawn(KUBECTL!, ['proxy', '--port=0'], { env: { HOME: home, KUBECONFIG: join(home, 'kubeconfig') } })
  onTestFinished(() => void proxy.kill())
  const [address] = /127\.0\.0\.1:\d+/.exec(String((await once(proxy.stdout, 'data'))[0]))!
  const { http } = await importSample<Sample>(sampleWith('127.0.0.1:8001').replace('127.0.0.1:8001', address))

  expect(await listAfter504(http, server)).toContain('theme')
})
