// Programs that use @kubernetes/client-node. Its transport is replaced, so that it sends requests through `fetch`.
import assert from 'node:assert/strict'
import { FreshReadSession, freshReadHttpLibrary } from '@freshread/client/client-node'
import {
  ApiException,
  CoreV1Api,
  KubeConfig,
  ListWatch,
  ServerConfiguration,
  Watch,
  createConfiguration,
  type HttpLibrary,
  type V1ConfigMap,
} from '@kubernetes/client-node'
import { httpLibraryOver } from '../../../../packages/client/src/adapters/client-node/fetch-library.ts'
import { CONFIG_MAPS, oneTheme, stored, themesAreLabelled, userEditsThemes } from '../fixtures.ts'
import type { Context, Program } from '../program.ts'
import { jsonLines, repeat, sleep } from './rest.ts'

const namespace = 'default'

function httpLibrary({ fetch, signal }: Context): HttpLibrary {
  return httpLibraryOver((url, init) => fetch(url, { ...init, signal }))
}

const coreApi = (httpApi: HttpLibrary): CoreV1Api =>
  new CoreV1Api(createConfiguration({ baseServer: new ServerConfiguration('https://cluster.test', {}), httpApi }))

/** A `Watch` that sends its requests through `fetch`. client-node's own `Watch` always uses undici. */
class FetchWatch extends Watch {
  readonly #fetch: Context['fetch']

  constructor({ fetch }: Context) {
    super(new KubeConfig())
    this.#fetch = fetch
  }

  override async watch(...[path, query, onEvent, done]: Parameters<Watch['watch']>): Promise<AbortController> {
    const controller = new AbortController()
    const read = async (): Promise<void> => {
      const url = `${path}?${new URLSearchParams({ ...query, watch: 'true' })}`
      const response = await this.#fetch(url, { signal: controller.signal })
      if (!response.ok) throw Object.assign(new Error(await response.text()), { statusCode: response.status })
      for await (const event of jsonLines<{ type: string; object: unknown }>(response)) {
        onEvent(event.type, event.object, event)
      }
    }
    read().then(() => done(null), done)
    return controller
  }
}

const hasCode = (error: unknown, code: number): boolean => error instanceof ApiException && error.code === code

/** A read-modify-write that is retried on conflict. */
async function labelTheme(core: CoreV1Api, name: string): Promise<void> {
  for (;;) {
    try {
      const body = await core.readNamespacedConfigMap({ name, namespace })
      const { metadata = {}, data: { color = '' } = {} } = body
      if (metadata.labels?.['color'] === color) return
      metadata.labels = { ...metadata.labels, color }
      await core.replaceNamespacedConfigMap({ name, namespace, body })
      return
    } catch (error) {
      if (hasCode(error, 404)) return
      if (!hasCode(error, 409)) throw error
    }
  }
}

const apiCalls: Program = {
  name: 'client-node-calls',
  setup: oneTheme,
  run(context) {
    const core = coreApi(httpLibrary(context))
    return repeat(context.signal, 10_000, async () => {
      const { items } = await core.listNamespacedConfigMap({ namespace, labelSelector: 'app=theme' })
      for (const { metadata } of items) await labelTheme(core, metadata!.name!)
    })
  },
  others: userEditsThemes,
  eventually: themesAreLabelled,
}

/** Restarts the informer after an error, as the library's example does. */
const informer: Program = {
  name: 'client-node-informer',
  setup: oneTheme,
  async run(context) {
    const { signal } = context
    const core = coreApi(httpLibrary(context))
    const list = (): ReturnType<CoreV1Api['listNamespacedConfigMap']> => core.listNamespacedConfigMap({ namespace })
    const themes = new ListWatch<V1ConfigMap>(CONFIG_MAPS, new FetchWatch(context), list, false)
    async function handle(theme: V1ConfigMap): Promise<void> {
      while (!signal.aborted) {
        try {
          return await labelTheme(core, theme.metadata!.name!)
        } catch {
          await sleep(1000)
        }
      }
    }
    themes.on('add', (theme) => void handle(theme))
    themes.on('update', (theme) => void handle(theme))
    themes.on('error', () => setTimeout(() => signal.aborted || void themes.start(), 5000))
    const stopped = new Promise((resolve) => signal.addEventListener('abort', resolve))
    await themes.start()
    await stopped
    await themes.stop()
  },
  others: userEditsThemes,
  eventually: themesAreLabelled,
}

/** A job that lists Secrets, creates one and lists again. Its session ensures that the second list has the Secret. */
const withSession: Program = {
  name: 'client-node-session',
  setup: oneTheme,
  async run(context) {
    const core = coreApi(freshReadHttpLibrary(new FreshReadSession(context.options), httpLibrary(context)))
    if ((await core.listNamespacedSecret({ namespace })).items.length === 0) {
      await core.createNamespacedSecret({ namespace, body: { metadata: { generateName: 'token-' } } })
      const { items } = await core.listNamespacedSecret({ namespace, resourceVersion: '0' })
      assert.equal(items.length, 1)
    }
  },
  always: async (cluster) => assert.ok((await stored(cluster, 'secrets')).length <= 1, 'A token was created twice'),
  eventually: async (cluster) => assert.equal((await stored(cluster, 'secrets')).length, 1),
}

export const clientNode: readonly Program[] = [apiCalls, informer, withSession]
