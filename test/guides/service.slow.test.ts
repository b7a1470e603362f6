// Checks "A session in a service" in docs/guides/service.md, with the guide's example as a process.
import { spawn } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { KubeCache } from '../../packages/client/src/index.ts'
import { GENERATED, startLagging } from '../../packages/client/test/support/clusters/lagging-cluster.ts'
import { serve } from '../../packages/mock-server/src/hosts/http.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { freePort } from '../support/net/listen.ts'
import { TEST_TIMEOUT_MS } from '../support/time-limits.ts'
import { sampleFolder } from './sample-folder.ts'

type Limit = 'DEADLINE_MS' | 'WAIT_FOR_SERVER_MS' | 'SHUTDOWN_GRACE_MS'

/** Copies the example, and adds a log of its session's events. Of its time limits, only `short` can pass. */
function copyExample(short: Limit | undefined): string {
  const folder = sampleFolder()
  for (const file of ['app.ts', 'main.ts']) {
    const code = readFileSync(join(ROOT, 'examples/service/src', file), 'utf8')
      .replace("'./app'", "'./app.ts'")
      .replaceAll(/(\w+_MS) = [\d_]+/g, (_, name) => `${name} = ${name === short ? 500 : TEST_TIMEOUT_MS}`)
      .replace(
        'const app = await',
        `kube.session.on('wait', ({ request }) => console.log(request.verb, 'waits'))
        kube.session.on('end', ({ request, result }) => console.log(request.verb, result))
        $&`,
      )
    writeFileSync(join(folder, file), code)
  }
  return folder
}

async function startService(short?: Limit) {
  const cluster = await serve()
  onTestFinished(() => cluster.close())
  const cwd = copyExample(short)
  const env = { KUBECONFIG: join(cwd, 'kubeconfig'), PORT: String(await freePort()) }
  writeFileSync(env.KUBECONFIG, cluster.kubeconfig)
  const child = spawn(process.execPath, ['--conditions=@freshread/source', 'main.ts'], { cwd, env })
  onTestFinished(() => void child.kill('SIGKILL'))
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk))
  const logged = (text: string) => expect.poll(() => output).toContain(text)
  await logged('Listening')

  const url = `http://127.0.0.1:${env.PORT}/settings/theme`
  const headers = { 'content-type': 'application/json' }
  const save = (color: string, signal: AbortSignal | null = null) =>
    fetch(url, { method: 'POST', headers, body: JSON.stringify({ color }), signal }).then(
      ({ status }) => status,
      () => 'disconnected',
    )
  return { server: cluster.server, child, logged, save, url }
}

/** Starts the service, and then an outage of its API server. */
async function startOutage(short?: Limit) {
  const { server, child, logged, save, url } = await startService(short)
  const end = server.control.outage()
  // Let a read meet the outage first, because a write on a connection that has just closed fails at once.
  void fetch(url).catch(() => {})
  await logged('waits')
  return { child, logged, save, end, url }
}

it.each([
  ['JSON that is sent as a form', 'application/x-www-form-urlencoded', '{"color":"blue"}', 415],
  ['JSON that is sent as text', 'text/plain', '{"color":"blue"}', 415],
  ['an empty body', 'application/json', '', 400],
  ['a value that is null', 'application/json', '{"color":null}', 400],
])('stores nothing for %s', async (_, type, body, status) => {
  const { url } = await startService()
  expect((await fetch(url, { method: 'POST', headers: { 'content-type': type }, body })).status).toBe(status)
  expect((await fetch(url)).status).toBe(404)
})

it("neither serves nor replaces someone else's ConfigMap, even if its watch is forbidden", async () => {
  const { server, save, url } = await startService()
  await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'theme' }, data: { a: 'b' } })
  server.control.fail({ status: 403, match: { verb: 'watch' } })
  expect(await save('red')).toBe(409)
  expect((await fetch(url)).status).toBe(404)
})

it('drops the write of a caller who has given up, and stores the retry', async () => {
  const { logged, save, end, url } = await startOutage()
  const caller = new AbortController()
  void save('red', caller.signal)
  await logged('create waits')
  caller.abort()
  await logged('create aborted')

  const retry = save('blue')
  await end()

  expect(await retry).toBe(201)
  expect(await (await fetch(url)).json()).toEqual({ color: 'blue' })
})

it("fails with the outage's own error after waitForServerMs", async () => {
  const { logged, save } = await startOutage('WAIT_FOR_SERVER_MS')
  const saved = save('red')
  await logged('create failed')
  expect(await saved).toBe(500)
  await logged('ECONNREFUSED')
})

it('ends a call at the deadline', async () => {
  const { logged, save } = await startOutage('DEADLINE_MS')
  expect(await save('red')).toBe(500)
  await logged('TimeoutError')
  await logged('create failed')
})

it('ends the waiting calls and exits after SIGTERM', async () => {
  const { child, logged, save } = await startOutage('SHUTDOWN_GRACE_MS')
  const saved = save('red')
  await logged('create waits')

  child.kill('SIGTERM')

  await expect.poll(() => child.exitCode).toBe(0)
  expect(await saved).toBe('disconnected')
})

describe.each([7000, 10_000, 15_000, 20_000, 30_000])('under a stuck cache, with a timeoutMs of %i', (timeoutMs) => {
  const start = () => startLagging(600_000)
  const { signal } = new AbortController()

  it('a cached list succeeds in time', async () => {
    const { maps, timed } = await start()
    await maps.create(GENERATED)

    const { value, ms } = await timed(maps.list({ resourceVersion: '0', timeoutMs, signal }).all())

    expect(value?.items).toHaveLength(1)
    expect(ms).toBeLessThanOrEqual(timeoutMs)
  })

  it("a view's list succeeds in time", async () => {
    const { maps, timed } = await start()
    const cache = new KubeCache()
    onTestFinished(() => cache.close())
    const view = cache.of(maps)
    await timed(view.list())
    await maps.create(GENERATED)

    const { value, ms } = await timed(view.list({ timeoutMs, signal }))

    expect(value).toHaveLength(1)
    expect(ms).toBeLessThanOrEqual(timeoutMs)
  })
})
