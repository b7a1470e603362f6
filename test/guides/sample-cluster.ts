import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { format } from 'node:util'
import type { AxiosStatic } from 'axios'
import { onTestFinished, vi } from 'vitest'
import { FreshReadSession, attachFreshRead } from '../../packages/client/src/axios.ts'
import { KubeClient } from '../../packages/client/src/index.ts'
import { type ServeOptions, serve } from '../../packages/mock-server/src/hosts/http.ts'
import { importSample, sampleFolder } from './sample-folder.ts'

/**
 * Starts the cluster that a sample's `connect()` finds, and records what the sample prints with `console.log`.
 * `kube` is a second writer, with its own session. The test's stubs end with it.
 */
export async function startSampleCluster(options: ServeOptions = {}) {
  const { url, server, kubeconfig, close } = await serve({ journalLimit: 10_000, ...options })
  const kube = new KubeClient({ baseURL: url, namespace: 'default' })
  const file = join(sampleFolder(), 'kubeconfig')
  writeFileSync(file, kubeconfig)
  vi.stubEnv('KUBECONFIG', file)
  const printed: string[] = []
  const log = vi.spyOn(console, 'log').mockImplementation((...args) => void printed.push(format(...args)))
  onTestFinished(async () => {
    log.mockRestore()
    vi.unstubAllEnvs().unstubAllGlobals()
    await kube.session.close()
    await close()
  })
  const names = async (resource: string) => (await server.dump(resource)).map(({ metadata }) => metadata?.name)
  return { url, server, kube, printed, names }
}

/** Returns an axios instance from the samples' own copy of axios. */
export async function plainAxios(baseURL: string) {
  const { default: axios } = await importSample<{ default: AxiosStatic }>("export { default } from 'axios'")
  return axios.create({ baseURL })
}

/** Returns an axios instance with a session that closes with the test. */
export async function axiosWithSession(baseURL: string) {
  const http = await plainAxios(baseURL)
  const session = new FreshReadSession()
  onTestFinished(() => session.close())
  attachFreshRead(http, session)
  return { http, session }
}
