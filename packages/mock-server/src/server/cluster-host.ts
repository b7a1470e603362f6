import { yieldMacrotask } from '@freshread/core/apiserver'
import { ADMIN } from '../apiserver/resources/users.ts'
import type { ClusterHandles } from '../cluster/components.ts'
import type { ComponentManager } from '../cluster/framework/manager.ts'
import { fetchFrom, type RequestHandler } from '../hosts/fetch.ts'
import type { Components } from './components.ts'
import type { KubeServerOptions } from './options.ts'

/** Loads the simulated cluster on demand, and ties it to the server's lifecycle. */
export class ClusterHost {
  readonly #running: Promise<{ manager: ComponentManager; handles: ClusterHandles }> | undefined

  constructor(parts: Components, { cluster }: KubeServerOptions) {
    if (!cluster) return
    const handle: RequestHandler['handle'] = (request) => parts.loopback.handle(request, ADMIN)
    const fetch = (url: string, init: RequestInit): Promise<Response> =>
      fetchFrom({ handle, handleControl: handle }, url, init)
    this.#running = (async () => {
      const framework = await import('../cluster/framework/manager.ts')
      const { addClusterComponents } = await import('../cluster/components.ts')
      const manager = new framework.ComponentManager(
        { baseURL: 'https://loopback', fetch, clock: parts.clock },
        cluster === true ? {} : cluster,
      )
      const handles = addClusterComponents(manager)
      await manager.start()
      return { manager, handles }
    })()
  }

  async handles(): Promise<ClusterHandles> {
    return (await this.#running!).handles
  }

  async settled({ timeoutMs = 4000 }: { readonly timeoutMs?: number } = {}): Promise<void> {
    const { manager } = await this.#running!
    const deadline = Date.now() + timeoutMs
    do {
      if (Date.now() > deadline) throw new Error(`Still busy: ${manager.busy().join('; ')}`)
      await yieldMacrotask()
    } while (manager.busy().length > 0)
  }

  async stop(): Promise<void> {
    ;(await this.#running)?.manager.stop()
  }
}
