import { WebSocketHandler } from 'msw'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createKubeServer } from '../../index.ts'
import { kubeHandlers, setupKubeServer } from '../msw.ts'

const currentMethod = (): unknown => Reflect.get(WebSocketHandler.prototype, 'run')
const original = currentMethod()

describe("the prototype of MSW's WebSocketHandler", () => {
  it('is restored when the last server with handlers closes', async () => {
    const [first, second] = [createKubeServer(), createKubeServer()]
    for (const server of [first, second]) kubeHandlers(server)
    await first.close()
    await first.close()
    expect(currentMethod()).not.toBe(original)
    await second.close()
    expect(currentMethod()).toBe(original)
  })

  it('is restored when setupKubeServer() is closed, even if the given server keeps running', async () => {
    const server = createKubeServer()
    onTestFinished(() => server.close())
    const intercepted = await setupKubeServer({ server })
    expect(currentMethod()).not.toBe(original)
    await intercepted.close()
    expect(currentMethod()).toBe(original)
  })
})
