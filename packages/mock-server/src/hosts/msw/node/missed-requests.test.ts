import { once } from 'node:events'
import { get } from 'node:http'
import { connect, createServer } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { afterAll, afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { allowWarning, expectWarning } from '../../../../../../test/setup/warnings.ts'
import { startStandIn } from '../../../../test/stand-in.ts'
import { serve } from '../../http.ts'
import { blockRealClusters, setupKubeServer } from '../../msw.ts'

const real = await startStandIn()
afterAll(() => real.close())
afterEach(() => void vi.unstubAllEnvs())

const remove = (url = `${real.maps}/a`): Promise<Response> => fetch(url, { method: 'DELETE' })
const setUpAndClose = async (options = {}): Promise<void> => (await setupKubeServer(options)).close()

it('warns of a request that starts before the set-up has finished', async () => {
  expectWarning(/DELETE http:\S+configmaps\/a .*await setupKubeServer/)
  const starting = setupKubeServer()
  await remove()
  await (await starting).close()
})

it.each([
  ['fetch', () => remove(`${real.maps}/a?token=secret`)],
  ['node:http', () => new Promise((resolve) => get(`${real.maps}/a`, (response) => resolve(response.resume())))],
])('warns once of requests from %s after close()', async (_, send) => {
  await setUpAndClose()
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  onTestFinished(() => warn.mockRestore())
  await send()
  await send()
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/configmaps\/a .*close\(\).*blockRealClusters/)]])
})

it.each([[{ ':method': 'DELETE', ':path': '/api/v1/nodes/a' }], [[':method', 'DELETE', ':path', '/api/v1/nodes/a']]])(
  'warns of an HTTP/2 request with the headers %j after close()',
  async (headers) => {
    expectWarning(/DELETE http:\S+nodes\/a .*close\(\)/)
    const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1')
    await once(server, 'listening')
    await setUpAndClose()
    const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
    await once(session.request().resume(), 'end')
    await once(session.request(headers as never).resume(), 'end')
    session.close()
    server.close()
  },
)

// An undeclared warning fails these tests.
it("does not warn after close() about requests for an application's own paths", async () => {
  await setUpAndClose()
  for (const path of ['/version', '/api/v1/users']) expect((await remove(real.url + path)).status).toBe(200)
})

it('does not warn after close() about requests to a server in FRESHREAD_ALLOW_CLUSTERS', async () => {
  await setUpAndClose()
  vi.stubEnv('FRESHREAD_ALLOW_CLUSTERS', real.url)
  expect((await remove()).status).toBe(200)
})

it('does not warn after close() about requests to a server from serve()', async () => {
  await setUpAndClose()
  const served = await serve()
  onTestFinished(() => served.close())
  expect((await remove(`${served.url}/api/v1/nodes/a`)).status).toBe(404)
})

it('does not warn after close() about a request that another mock server receives', async () => {
  const server = await setupKubeServer()
  onTestFinished(() => server.close())
  await setUpAndClose()
  expect((await remove()).status).toBe(404)
})

it('does not warn after close() about a request that blockRealClusters() blocks', async () => {
  onTestFinished(await blockRealClusters())
  await setUpAndClose()
  await expect(remove()).rejects.toThrow()
})

it('ignores the error of a baseUrl function after close()', async () => {
  // The servers of earlier tests still watch their addresses.
  allowWarning('close()')
  await setUpAndClose({ baseUrl: () => JSON.parse('') })
  expect((await remove()).ok).toBe(true)
})
