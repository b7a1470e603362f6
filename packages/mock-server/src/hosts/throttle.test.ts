import { expect, it, onTestFinished } from 'vitest'
import { FakeClock } from '../index.ts'
import { serve } from './http.ts'
import { setupKubeServer } from './msw.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const CREATE = {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ metadata: { generateName: 'a-' } }),
}

const HOSTS = {
  'on a port': (clock: FakeClock) => serve({ port: 0, clock }),
  'behind MSW': async (clock: FakeClock) => {
    const server = await setupKubeServer({ clock })
    return { server, url: 'https://cluster.test', close: () => server.close() }
  },
}

it.each(Object.entries(HOSTS))('frees the seat of an aborted request %s', async (_, start) => {
  const clock = new FakeClock()
  const { server, url, close } = await start(clock)
  onTestFinished(() => close())
  const pending = () => server.journal.entries({ status: 0 })
  server.control.throttle({ concurrency: 1 })
  const caller = new AbortController()
  const aborted = fetch(url + PATH, { signal: caller.signal })
  await expect.poll(pending).toHaveLength(1)
  expect((await fetch(url + PATH)).status).toBe(429)
  caller.abort()
  await expect(aborted).rejects.toMatchObject({ name: 'AbortError' })
  await expect.poll(pending).toHaveLength(0)
  const next = fetch(url + PATH, CREATE)
  await expect.poll(pending).toHaveLength(1)
  await clock.step(50)
  expect((await next).status).toBe(201)
})

it('has a control route, and exempts the control routes', async () => {
  const { url, close } = await serve({ port: 0 })
  onTestFinished(() => close())
  const post = (route: string) => fetch(`${url}/_freshread/${route}`, { method: 'POST' })
  expect(await (await post('throttle?concurrency=0&seats=1')).text()).toContain('unknown option "seats"')
  await post('throttle?concurrency=0&retryAfterSeconds=3&verb=create')
  expect((await fetch(url + PATH, CREATE)).headers.get('retry-after')).toBe('3')
  expect((await fetch(url + PATH)).status).toBe(200)
  await post('throttle?concurrency=0')
  await post('clearFaults')
  expect((await fetch(url + PATH, CREATE)).status).toBe(201)
})
