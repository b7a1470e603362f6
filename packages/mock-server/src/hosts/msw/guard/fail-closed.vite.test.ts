import { expect, it, onTestFinished, vi } from 'vitest'
import { describeFailClosed, MAP, oneConnection, send } from '../../../../test/fail-closed.ts'
import { startListener } from '../../../../test/recording-listener.ts'
import { test } from '../../vitest.ts'

describeFailClosed('the fixture', { start: () => undefined, decides: 'mock server', test })

it('a real request can follow a mocked one while a second copy of the package intercepts', async () => {
  const real = await startListener('http')
  vi.resetModules()
  const server = await (await import('../../msw.ts')).setupKubeServer()
  onTestFinished(() => server.close())
  const agent = oneConnection(real.url)
  expect(await send(real.url + MAP, { agent })).toBe(404)
  expect(await send(`${real.url}/orders`, { agent })).toBe(200)
})
