import { Agent } from 'node:https'
import { connect } from '@freshread/client/node'
import axios from 'axios'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { freePort } from '../../../../test/support/net/listen.ts'
import { serve, type ServedKubeServer } from './http.ts'
import { makeCertificate } from './node/certificate.ts'

const certificate = await makeCertificate(['127.0.0.1'])
const MAPS = '/api/v1/namespaces/default/configmaps'
const MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }

/** Creates a client that outlasts its first server. It writes, because clients may retry a read. */
type CreateClient = (first: ServedKubeServer) => Promise<() => Promise<unknown>>

const withAxios: CreateClient = async ({ url, ca }) => {
  const httpsAgent = new Agent({ keepAlive: true, ca })
  return async () => (await axios.post(url + MAPS, MAP, { httpsAgent })).data
}

const withFetch: CreateClient = async ({ url }) => {
  const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(MAP) }
  return async () => (await fetch(url + MAPS, init)).json()
}

const withConnect: CreateClient = async ({ kubeconfig }) => {
  const kube = connect({ config: kubeconfig })
  return () => kube.resource('v1', 'configmaps', { namespace: 'default' }).create(MAP)
}

describe.each([
  ['axios', withAxios, false],
  ['axios over TLS', withAxios, certificate],
  ['fetch', withFetch, false],
  ['connect()', withConnect, false],
  ['connect() over TLS', withConnect, certificate],
])('%s', (_, createClient, tls) => {
  it.each(['real', 'fake'])('reaches each new server on a fixed port, under %s timers', async (timers) => {
    if (timers === 'fake') vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const port = await freePort()
    let create: (() => Promise<unknown>) | undefined
    for (let round = 0; round < 4; round++) {
      const served = await serve({ port, tls })
      onTestFinished(served.close)
      create ??= await createClient(served)
      expect(await create()).toMatchObject(MAP)
      await served.close()
    }
  })
})
