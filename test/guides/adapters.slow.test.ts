// Runs the axios samples of docs/client/adapters.md.
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type RequestListener, type ServerResponse, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { finished } from 'node:stream/promises'
import type { AxiosInstance, AxiosResponse } from 'axios'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import type { KubeClient } from '../../packages/client/src/index.ts'
import { type ServeOptions, serve } from '../../packages/mock-server/src/hosts/http.ts'
import { samplesOf } from '../../scripts/docs/samples.ts'
import { importSample, sampleFolder } from './sample-folder.ts'

type Sample = { http: AxiosInstance; watch: AxiosResponse }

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

/** The sample with a session, and a short timeout. */
function threeLines(url: string) {
  const code = sampleWith('attachFreshRead(http, session').replace('https://cluster', url).replace('10_000', '200')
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

test("the sample that reaches a cluster uses the kubeconfig's CA and token, and reads its writes", async () => {
  const { kubeconfig, server } = await startCluster({ tls: true })
  const file = join(sampleFolder(), 'kubeconfig')
  writeFileSync(file, kubeconfig)
  vi.stubEnv('KUBECONFIG', file)
  const code = `${sampleWith('connect()')}\nexport { kube }`
  const { kube, http, api } = await importSample<
    Sample & { kube: KubeClient; api: (path: string) => Promise<Response> }
  >(code)
  onTestFinished(() => kube.close())
  server.control.freeze()
  kube.session.on('wait', () => server.control.thaw())
  await http.post(CONFIG_MAPS, { metadata: { name: 'theme' } })
  expect(await (await api(`${CONFIG_MAPS}?resourceVersion=0`)).text()).toContain('theme')
})
