// A bundler such as Next.js loads the client once for each route, and the routes share one KubeClient.
import { serve } from '@freshread/mock-server/http'
import axios from 'axios'
import { expect, it, onTestFinished, vi } from 'vitest'
import { connect } from '../src/node.ts'

const PATH = '/api/v1/namespaces/default'

async function setUp() {
  const { url, close } = await serve({ port: 0 })
  onTestFinished(close)
  const kube = connect({ server: url })
  onTestFinished(() => kube.close())
  vi.resetModules()
  return kube
}

it("another copy's proxy forwards through the client", async () => {
  const kube = await setUp()
  const { forward } = await import('../src/integrations/proxy/forward.ts')
  const response = await forward(kube, new Request('https://app.test'), PATH, undefined)
  expect(await response.json()).toMatchObject({ kind: 'Namespace' })
})

it.each(['json', 'arraybuffer'] as const)(
  "another copy's axios adapter reads %s through the client",
  async (responseType) => {
    const kube = await setUp()
    const { attachFreshRead } = await import('../src/axios.ts')
    const http = axios.create({ responseType })
    attachFreshRead(http, kube)
    const { data } = await http.get(PATH)
    expect(responseType === 'json' ? data : JSON.parse(String(data))).toMatchObject({ kind: 'Namespace' })
  },
)
