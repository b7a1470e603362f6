import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { afterEach, describe, expect, it } from 'vitest'
import type { ServerEvent } from './server-events.ts'
import { createKubeServer, type KubeServer } from '../../server/kube-server.ts'

let kube: KubeServer
const start = (): KubeServer => (kube = createKubeServer())
afterEach(() => kube.close())

interface Answer {
  readonly status: number
  readonly text: string
}

async function control(method: string, path: string, body?: string): Promise<Answer> {
  const response = await kube.fetch(`/_freshread/${path}`, { method, ...(body !== undefined && { body }) })
  return { status: response.status, text: await response.text() }
}

async function given<T>(method: string, path: string, body?: string): Promise<T> {
  const { status, text } = await control(method, path, body)
  expect([status, text]).toEqual([200, text])
  return JSON.parse(text) as T
}

const statusOf = async (path: string): Promise<number> => (await kube.fetch(path)).status

describe('control over HTTP', () => {
  it('injects failures from query parameters or JSON until the faults are cleared', async () => {
    start()
    await control('POST', 'failNext?status=503&retryAfterSeconds=2&verb=list&resource=pods')
    expect(await statusOf('/api/v1/namespaces')).toBe(200)
    const failed = await kube.fetch('/api/v1/pods')
    expect([failed.status, failed.headers.get('retry-after')]).toEqual([503, '2'])
    expect(await statusOf('/api/v1/pods')).toBe(200)
    await control('POST', 'failNext', '{"status":409,"reason":"Conflict","match":{"verb":"get"},"times":2}')
    expect(await statusOf('/api/v1/namespaces/default')).toBe(409)
    await control('POST', 'clearFaults')
    expect(await statusOf('/api/v1/namespaces/default')).toBe(200)
  })

  it('returns the journal, optionally filtered', async () => {
    start()
    await statusOf('/api/v1/pods')
    await statusOf('/api/v1/namespaces/none')
    const journal = (query = ''): Promise<readonly object[]> => given('GET', `journal${query}`)
    expect(await journal()).toHaveLength(2)
    expect(await journal('?status=404')).toMatchObject([{ verb: 'get', name: 'none', reason: 'NotFound' }])
    await control('POST', 'clearJournal')
    expect(await journal()).toEqual([])
  })

  it('returns the audit log, optionally filtered', async () => {
    kube = createKubeServer({ audit: 'Metadata' })
    await statusOf('/api/v1/pods')
    await statusOf('/api/v1/namespaces/none')
    const audit = (query = ''): Promise<readonly object[]> => given('GET', `audit${query}`)
    expect(await audit()).toHaveLength(4)
    expect(await audit('?code=404&user=admin')).toMatchObject([{ stage: 'ResponseComplete', verb: 'get' }])
    await control('POST', 'clearAudit')
    expect(await audit()).toEqual([])
  })

  it('saves and restores snapshots by name', async () => {
    start()
    await control('POST', 'load', '{apiVersion: v1, kind: Namespace, metadata: {name: a}}')
    const first = await given<{ snapshot: string }>('POST', 'snapshot')
    await control('POST', 'load', '{apiVersion: v1, kind: Namespace, metadata: {name: b}}')
    await control('POST', 'snapshot')
    await given('POST', `restore?snapshot=${first.snapshot}`)
    const { items } = await given<{ items: { metadata: { name: string } }[] }>('GET', 'dump?resource=namespaces')
    const names = items.map(({ metadata }) => metadata.name)
    expect([names.includes('a'), names.includes('b')]).toEqual([true, false])
  })

  it('the hold route withholds changes from the cache, and the deliver route releases them one by one', async () => {
    start()
    await kube.ready()
    await control('POST', 'freeze')
    for (const name of ['a', 'b', 'c'])
      await control('POST', 'load', `{apiVersion: v1, kind: Namespace, metadata: {name: ${name}}}`)
    const cached = async (): Promise<string> => {
      const { items } = (await (await kube.fetch('/api/v1/namespaces?resourceVersion=0')).json()) as {
        items: { metadata: { name: string } }[]
      }
      return items.flatMap(({ metadata: { name } }) => (name.length === 1 ? name : [])).join('')
    }
    expect(await cached()).toBe('')
    await given('POST', 'deliver')
    expect(await cached()).toBe('a')
    await given('POST', 'deliver?n=5&resource=pods')
    expect(await cached()).toBe('a')
    await given('POST', 'deliver?n=2')
    expect(await cached()).toBe('abc')
    expect(await control('POST', 'deliver?n=0')).toEqual({
      status: 400,
      text: 'deliver: expected a number of changes, got 0\n',
    })
  })

  it("applies a schedule's events to the next requests", async () => {
    start()
    await given('POST', 'schedule', '{"schedule":"1 unavailable, 2 conflict, 3 stale, 4 lost"}')
    const namespace = {
      method: 'POST',
      body: '{"metadata":{"name":"a"}}',
      headers: { 'content-type': 'application/json' },
    }
    const create = async (): Promise<number> => (await kube.fetch('/api/v1/namespaces', namespace)).status
    expect([await create(), await create(), await statusOf('/api/v1/namespaces')]).toEqual([503, 409, 200])
    await expect(kube.fetch('/api/v1/namespaces').then((response) => response.text())).rejects.toThrow('breaks')
    expect(await statusOf('/api/v1/namespaces')).toBe(200)
    expect((await kube.control.state()).frozen).toBe(true)
  })

  it('serves a read from a replica, and calls the given handlers for the schedule events "crash" and "other"', async () => {
    const clock = new FakeClock()
    kube = createKubeServer({ clock })
    const done: string[] = []
    kube.control.schedule('1 other a user, 2 replica 1, 3 crash, 4 slow 5 ms', {
      crash: () => done.push('crash'),
      'a user': () => done.push('a user'),
    })
    const path = '/api/v1/namespaces?resourceVersion=0'
    const has = async (): Promise<boolean> => (await (await kube.fetch(path)).text()).includes('"a"')
    const headers = { 'content-type': 'application/json' }
    await kube.fetch('/api/v1/namespaces', { method: 'POST', body: '{"metadata":{"name":"a"}}', headers })
    expect(await has()).toBe(false)
    await expect(has()).rejects.toThrow('breaks')
    const slow = has()
    await clock.step(5)
    expect([await slow, await has(), ...done]).toEqual([true, true, 'a user', 'crash'])
  })

  it.each([
    ['1 late', "schedule: 'late' needs control of the program's timers; replay this schedule with explore()"],
    [
      '1 crash',
      "schedule: 'crash' needs a crash callback that restarts the program; replay this schedule with explore()",
    ],
    ['1 other a user', "schedule: 'other' needs a callback with the actor's name; replay this schedule with explore()"],
    ['1 odd', "schedule: unknown event 'odd'"],
    ['1 stale unicorns', 'schedule: no such resource: unicorns'],
    ['stale', "Invalid schedule entry 'stale': expected a schedule such as '2 stale, 4 crash'"],
  ])('refuses the schedule %j', async (schedule, message) => {
    start()
    const answer = await control('POST', 'schedule', JSON.stringify({ schedule }))
    expect(answer).toEqual({ status: 400, text: `${message}\n` })
    expect(await statusOf('/api/v1/namespaces')).toBe(200)
  })

  it('breaks watches of one resource', async () => {
    start()
    const watches = ['pods', 'secrets'].map((name) => kube.fetch(`/api/v1/${name}?watch=true&resourceVersion=1`))
    const [pods] = await Promise.all(watches)
    await given('POST', 'dropWatches?resource=pods&clean=true')
    expect(await pods!.text()).toBe('')
    expect((await kube.control.state()).watches).toBe(1)
  })

  it('streams live events until the server closes', async () => {
    const clock = new FakeClock()
    kube = createKubeServer({ clock })
    await statusOf('/api/v1/pods')
    const { body } = await kube.fetch('/_freshread/happenings')
    const lines = body!.pipeThrough(new TextDecoderStream()).getReader()
    const next = async (): Promise<ServerEvent> => {
      await clock.step(100)
      for (;;) {
        const { value = '' } = await lines.read()
        if (value !== '') return JSON.parse(value) as ServerEvent
      }
    }
    const first = await next()
    expect(first.journal).toMatchObject([{ id: 1, resource: 'pods', status: 200 }])
    expect(first.caches).toContainEqual(expect.objectContaining({ resource: 'pods', frozen: false, waiting: 0 }))
    kube.control.freeze({ resource: 'secrets' })
    await kube.load({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'a' } })
    const late = statusOf(`/api/v1/secrets?resourceVersion=${first.state.revision + 1}`)
    const waits = await next()
    expect(waits.journal).toMatchObject([{ id: 2, status: 0 }])
    expect(waits.caches).toContainEqual(expect.objectContaining({ resource: 'secrets', frozen: true, waiting: 1 }))
    kube.control.thaw()
    await late
    expect(await next()).toMatchObject({ firstId: 1, journal: [{ id: 2, status: 200 }] })
    kube.journal.clear()
    expect(await next()).toMatchObject({ firstId: 3 })
    await kube.close()
    expect(await lines.read()).toMatchObject({ done: true })
  })

  it('allows only reads under unseen/, which bypass faults and the journal', async () => {
    start()
    kube.control.failNext({ status: 503 })
    expect(await given('GET', 'unseen/api/v1/namespaces/default')).toMatchObject({ kind: 'Namespace' })
    expect((await control('DELETE', 'unseen/api/v1/namespaces/default')).status).toBe(405)
    expect(kube.journal.entries()).toEqual([])
    expect(await statusOf('/api/v1/namespaces')).toBe(503)
  })

  it('serves a replica on the same storage, with its own cache, control routes and journal', async () => {
    start()
    await given('POST', 'replica/_freshread/freeze')
    const body = '{"metadata":{"name":"a"}}'
    const headers = { 'content-type': 'application/json' }
    await kube.fetch('/api/v1/namespaces', { method: 'POST', headers, body })
    const namesIn = async (path: string): Promise<string[]> => {
      const { items } = (await (await kube.fetch(path)).json()) as { items: { metadata: { name: string } }[] }
      return items.map(({ metadata }) => metadata.name)
    }
    await expect.poll(() => namesIn('/api/v1/namespaces?resourceVersion=0')).toContain('a')
    expect(await namesIn('/_freshread/replica/api/v1/namespaces?resourceVersion=0')).not.toContain('a')
    expect(await given('GET', 'replica/_freshread/journal')).toHaveLength(1)
    expect(await given('GET', 'state')).toMatchObject({ frozen: false })
    await kube.reset()
    expect(await given('GET', 'replica/_freshread/state')).toMatchObject({ frozen: false })
    expect(await namesIn('/_freshread/replica/api/v1/namespaces')).not.toContain('a')
    expect(await control('GET', 'replica/_freshread/replica/api')).toMatchObject({ status: 404 })
  })

  it('returns a full request if bodies are recorded, with credential headers redacted', async () => {
    kube = createKubeServer({ journalBodies: true })
    const body = '{"metadata":{"name":"a"}}'
    const headers = { 'content-type': 'application/json', authorization: 'Bearer abc' }
    const answer = await kube.fetch('/api/v1/namespaces', { method: 'POST', headers, body })
    const { request, response } = await given<Record<'request' | 'response', { body: { base64: string } }>>(
      'GET',
      'exchange?id=1',
    )
    expect(request).toMatchObject({ headers: { authorization: 'Bearer <masked>' }, body: { size: body.length } })
    expect([atob(request.body.base64), atob(response.body.base64)]).toEqual([body, await answer.text()])
    expect(await control('GET', 'exchange?id=2')).toMatchObject({ status: 400 })
    const watch = await kube.fetch('/api/v1/namespaces?watch=true&resourceVersion=0')
    const reader = watch.body!.getReader()
    while ((await reader.read()).value?.length === 0);
    const { response: stream } = await given<Record<'response', { body: { base64: string } }>>('GET', 'exchange?id=2')
    expect(atob(stream.body.base64)).toMatch(/^{"type":"ADDED"/)
    await reader.cancel()
  })

  it("restarts one cache, and ends only that cache's watches", async () => {
    start()
    const watches = ['pods', 'secrets'].map((name) => kube.fetch(`/api/v1/${name}?watch=true&resourceVersion=1`))
    const [pods] = await Promise.all(watches)
    await given('POST', 'restart?resource=pods')
    expect(await pods!.text()).toBe('')
    expect((await kube.control.state()).watches).toBe(1)
  })

  it.each<[path: string, why: string, body?: string]>([
    ['failNext', 'status must be an HTTP status from 400 to 599, got undefined'],
    ['failNext?status=200', 'status must be an HTTP status'],
    ['failNext', 'message must be a string', '{"status":500,"message":{}}'],
    ['failNext', 'reason must be a string', '{"status":500,"reason":5}'],
    ['freeze', 'resource must be a string or a number, got {}', '{"resource":{}}'],
    ['freeze?resouce=pods', 'freeze: unknown option "resouce"; the options are resource'],
    ['lag?ms=5&resources=pods', 'lag: unknown option "resources"'],
    ['dropWatches?clean=true&kind=pods', 'dropWatches: unknown option "kind"'],
    ['lag', 'ms is missing'],
    ['restore', 'snapshot is missing'],
    ['failNext?status=500&verb=LIST', 'no such verb: LIST'],
    ['failNext?status=500&resource=poods', 'no such resource: poods'],
    ['failNext?status=500&tims=2', 'unknown option "tims"'],
    ['latency?ms=2147483648', 'ms must be a number of milliseconds from 0 to 2147483647'],
    ['lag?ms=999999999999999', 'ms must be a number of milliseconds from 0 to 2147483647'],
    ['lag?ms=1e3', 'ms must be a whole number, got "1e3"'],
    ['dropWatches?clean=yes', 'clean must be true or false'],
    ['restore?snapshot=7', 'no such snapshot: 7'],
  ])('refuses %s: %s', async (path, why, body) => {
    start()
    const { status, text } = await control('POST', path, body)
    expect([status, text]).toEqual([400, expect.stringContaining(why)])
  })

  it('reports unresponsive storage without waiting for it', async () => {
    const clock = new FakeClock()
    const storage = new MemoryKV({ clock })
    kube = createKubeServer({ clock, storage })
    await kube.ready()
    storage.get = () => new Promise(() => undefined)
    const answer = control('GET', 'state')
    await clock.step(2000)
    expect(await answer).toEqual({ status: 503, text: 'storage is not responding\n' })
  })

  it('refuses a body that it cannot read', async () => {
    start()
    expect(await control('POST', 'failNext', 'status: 500')).toEqual({
      status: 400,
      text: 'the body must be a JSON object\n',
    })
  })
})
