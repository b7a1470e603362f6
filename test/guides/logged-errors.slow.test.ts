// Checks "Errors in logs" in docs/client/adapters.md.
import { inspect } from 'node:util'
import type { AxiosError, AxiosRequestConfig } from 'axios'
import { expect, test } from 'vitest'
import { isForbidden, mayHaveBeenApplied } from '../../packages/client/src/index.ts'
import type { KubeServer } from '../../packages/mock-server/src/index.ts'
import { axiosWithSession, startSampleCluster } from './sample-cluster.ts'
import { importSample } from './sample-folder.ts'

const PINO = `
import { pino } from 'pino'
export function logWithPino(error) {
  let text = ''
  const logger = pino({}, { write: (line) => (text += line) })
  logger.error(error)
  logger.error({ error })
  return text
}`

async function start() {
  const { url, server } = await startSampleCluster()
  const { http, session } = await axiosWithSession(url)
  http.defaults.headers.common['authorization'] = 'Bearer hunter1'
  const { logWithPino } = await importSample<{ logWithPino: (error: unknown) => string }>(PINO)
  const secret = { metadata: { name: 'db' }, stringData: { password: 'hunter2' } }
  const create = (config?: AxiosRequestConfig) => http.post('/api/v1/namespaces/default/secrets', secret, config)
  const logsOf = (error: unknown) => inspect(error, { depth: null }) + JSON.stringify(error) + logWithPino(error)
  return { server, session, create, logsOf }
}

const match = { verb: 'create' }
const silent = { effect: 'none', connection: 'silent', match } as const

test.each<[string, (control: KubeServer['control']) => unknown, AxiosRequestConfig, boolean]>([
  ['a 403', (control) => control.failNext({ status: 403 }), {}, false],
  ['an outage', (control) => control.outage(), { freshRead: { waitForServerMs: 0, maxWaitMs: 0 } }, false],
  ['a lost response', (control) => control.disruptNext({ effect: 'now', connection: 'broken', match }), {}, true],
  ["axios's timeout", (control) => control.disruptNext(silent), { timeout: 200 }, true],
  ["the session's timeout", (control) => control.disruptNext(silent), { freshRead: { timeoutMs: 200 } }, true],
  ['an abort', () => {}, { signal: AbortSignal.abort() }, true],
])('the error of %s has no secret in a log', async (_, fail, config, isInDoubt) => {
  const { server, create, logsOf } = await start()
  await fail(server.control)
  const error = await create(config).catch((thrown: unknown) => thrown)

  expect(logsOf(error)).toContain((error as AxiosError).message)
  expect(logsOf(error)).not.toContain('hunter')
  expect(mayHaveBeenApplied(error)).toBe(isInDoubt)
})

test("a response's config and request have no secret in a log", async () => {
  const { create, logsOf } = await start()
  const { config, request } = await create()

  expect(logsOf({ config, request })).not.toContain('hunter')
})

test('retries and error guards keep working', async () => {
  const { server, session, create } = await start()
  server.control.failNext({ status: 429, retryAfterSeconds: 1 })
  server.control.failNext({ status: 403 })

  await expect(create()).rejects.toSatisfy(isForbidden)
  expect(session.stats().retry).toBe(1)
})
