import { setTimeout as wait } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { setup as setupWidget, widgetCrd } from '../../test/explored-operator.ts'
import type { KubeServer } from '../server/kube-server.ts'
import { explore, type Failure, type RunContext } from './explore.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const WIDGETS = '/apis/example.com/v1/namespaces/default/widgets'

const PING = { method: 'GET', path: '/livez/ping', query: '', headers: {}, body: undefined }

type Fetch = RunContext['fetch']

const write = (fetch: Fetch, method: string, path: string, body: object) =>
  fetch(path, { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })

async function read(fetch: Fetch, path: string) {
  const response = await fetch(path)
  if (!response.ok) throw new Error(`GET ${path}: ${response.status}`)
  return response.json()
}

async function ensure(fetch: Fetch, path: string, object: object): Promise<void> {
  const { ok, status } = await write(fetch, 'POST', path, object)
  if (!ok && status !== 409) throw new Error(`POST ${path}: ${status}`)
}

const ensureMap = (fetch: Fetch, name: string) => ensure(fetch, MAPS, { metadata: { name } })

const hasMap = (name: string) => async (server: KubeServer) =>
  expect((await server.dump('configmaps')).map(({ metadata }) => metadata.name)).toContain(name)

describe('a fault ends before `eventually`', () => {
  const listThenWatch = async ({ fetch }: RunContext): Promise<void> => {
    const { metadata } = await read(fetch, MAPS)
    await ensureMap(fetch, 'request')
    const watch = await fetch(`${MAPS}?watch=1&resourceVersion=${metadata.resourceVersion}`)
    for await (const chunk of watch.body!) if (chunk.length > 0) await ensureMap(fetch, 'done')
  }

  test('a lagging replica catches up, so its watch receives the missing events', async () => {
    await explore({ run: listThenWatch, eventually: hasMap('done'), schedules: { only: '3 replica 2' } })
  })

  test('the "watchEnd" fault also ends a watch that a replica serves', async () => {
    let hasEnded = false
    const run = async ({ fetch, call }: RunContext): Promise<void> => {
      if (call > 0) return
      hasEnded = false
      await ensureMap(fetch, 'a')
      const watch = await fetch(`${MAPS}?watch=1&resourceVersion=0`)
      await fetch('/version')
      hasEnded = await Promise.race([watch.text().then(() => true), wait(1000, false)])
    }
    await explore({ run, schedules: { only: '2 replica 1, 3 watchEnd' } })
    expect(hasEnded).toBe(true)
  })

  test('`run` is called again if its last read came from a lagging replica', async () => {
    const run = async ({ fetch, call }: RunContext): Promise<void> => {
      if (call === 0) return ensureMap(fetch, 'request')
      const { items } = await read(fetch, `${MAPS}?resourceVersion=0`)
      if (items.length === 1) await ensureMap(fetch, 'done')
    }
    await explore({ run, eventually: hasMap('done'), schedules: { only: '2 replica 1' } })
  })

  test('`run` is called again if it failed while the cache was stale', async () => {
    const run = async ({ fetch }: RunContext): Promise<void> => {
      await ensureMap(fetch, 'request')
      await read(fetch, `${MAPS}/request?resourceVersion=0`)
      await ensureMap(fetch, 'done')
    }
    await explore({ run, eventually: hasMap('done'), schedules: { only: '1 stale' } })
  })

  test('`run` is called again if it failed while its CRD was not established', async () => {
    const run = async ({ fetch }: RunContext): Promise<void> => {
      await ensure(fetch, '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', widgetCrd)
      await read(fetch, WIDGETS)
      await ensureMap(fetch, 'done')
    }
    await explore({ run, eventually: hasMap('done'), schedules: { only: '1 cold' } })
  })
})

test('scheduling a later read from a replica does not establish a CRD any earlier', async () => {
  const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
  const conditions = new Map<string, unknown>()
  const run = async ({ fetch, call, schedule }: RunContext): Promise<void> => {
    if (call > 0) return
    await ensure(fetch, crds, widgetCrd)
    await wait(100)
    conditions.set(schedule, (await read(fetch, `${crds}/widgets.example.com`)).status.conditions)
    await fetch(MAPS)
  }
  for (const only of ['1 cold', '1 cold, 3 replica 3']) await explore({ run, schedules: { only } })
  expect(conditions.get('1 cold, 3 replica 3')).toEqual(conditions.get('1 cold'))
})

describe('the extra time for recovery', () => {
  const poll =
    (intervalMs: number, pings: number) =>
    async ({ fetch, server, signal }: RunContext): Promise<void> => {
      await ensureMap(fetch, 'request')
      for (;;) {
        if ((await fetch(`${MAPS}/request?resourceVersion=0`)).ok) break
        // Cheap requests bring the run to its limit sooner.
        for (let ping = 0; ping < pings; ping++) await server.handle({ ...PING, signal })
        await wait(intervalMs)
      }
      await ensureMap(fetch, 'done')
    }

  test('lets a program pass whose next attempt is due later than `patience`', async () => {
    expectWarning('passed only after 5 min')
    await explore({ run: poll(300_000, 0), eventually: hasMap('done'), schedules: { only: '1 stale' } })
  })

  test('lets a program pass that reached the request limit during the fault', async () => {
    await explore({ run: poll(10, 50), eventually: hasMap('done'), schedules: { only: '1 stale' } })
  })

  test('lets a program pass that sleeps for longer than `patience`, but the exploration is incomplete', async () => {
    expectWarning('passed only after 10 min')
    const run = async ({ fetch, call }: RunContext): Promise<void> => {
      if (call > 0) return
      await fetch(MAPS)
      await wait(300_000)
      await wait(300_000)
      await ensureMap(fetch, 'done')
    }
    const explored = await explore({ run, eventually: hasMap('done'), schedules: { faults: [] } })
    expect(explored).toMatchObject({ complete: false, unexplored: ['requests after the run was cut off'] })
  })

  test("ends before the server's watch timeout, which would hide a missing retry", async () => {
    const run = async ({ fetch }: RunContext): Promise<void> => {
      for (;;) {
        await ensureMap(fetch, 'done').catch(() => {})
        await (await fetch(`${MAPS}?watch=1`)).text()
      }
    }
    const explored = explore({ run, eventually: hasMap('done'), schedules: { only: '1 unavailable' } })
    await expect(explored).rejects.toThrow('The `eventually` check failed')
  })

  test('is omitted from the trace if the program does not recover', async () => {
    const run = async ({ fetch }: RunContext): Promise<void> => {
      for (;;) await fetch(MAPS).then(() => wait(50_000))
    }
    const traces: string[] = []
    const onFailure = ({ trace }: Failure) => traces.push(trace)
    await expect(explore({ run, eventually: hasMap('done'), onFailure })).rejects.toThrow('no faults injected')
    expect(traces[0]!.match(/LIST/g)!.length).toBeLessThanOrEqual(3)
  })
})

describe('a watch from the version of a list does not expire', () => {
  const listWriteWatch = async ({ fetch }: RunContext): Promise<void> => {
    const { metadata } = await read(fetch, WIDGETS)
    await ensureMap(fetch, 'started')
    const watch = await fetch(`${WIDGETS}?watch=1&timeoutSeconds=1&resourceVersion=${metadata.resourceVersion}`)
    if (watch.ok) expect(await watch.text()).not.toContain('Expired')
  }
  const schedules = { faults: ['stale', 'unavailable'], limit: 20 } as const

  test('for a CRD from `setup`', async () => {
    await explore({ setup: setupWidget, run: listWriteWatch, schedules })
  })

  test('for a CRD that the program creates', async () => {
    const run = async (context: RunContext): Promise<void> => {
      await ensure(context.fetch, '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', widgetCrd)
      await listWriteWatch(context)
    }
    await explore({ run, schedules })
  })
})

describe('a program with periodic heartbeat writes', () => {
  const beat = (fetch: Fetch, count: number) =>
    write(fetch, 'PUT', `${MAPS}/beat`, { metadata: { name: 'beat' }, data: { count: String(count) } })

  /**
   * Writes a heartbeat every two seconds, and calls `work` after the tenth. Cheap requests shorten the fault-free run.
   */
  const beating =
    (work: (fetch: Fetch) => Promise<unknown>) =>
    async ({ fetch, server, signal }: RunContext): Promise<void> => {
      await ensureMap(fetch, 'beat')
      for (let count = 1; ; count++) {
        await beat(fetch, count)
        if (count === 10) await work(fetch)
        for (let ping = 0; ping < 20; ping++) await server.handle({ ...PING, signal })
        await wait(2000)
      }
    }

  test('is stopped once only heartbeats remain, and the exploration is reported as incomplete', async () => {
    const run = beating((fetch) => ensureMap(fetch, 'done'))
    const { requests, complete } = await explore({ run, patience: 5000, schedules: { faults: [] } })
    expect(requests).toBeGreaterThan(210)
    expect(requests).toBeLessThan(300)
    expect(complete).toBe(false)
  })

  test('is also stopped if the heartbeats update an object that another client created', async () => {
    const run = async ({ fetch, server, signal }: RunContext): Promise<void> => {
      await ensureMap(fetch, 'beat')
      for (;;) {
        for (const { metadata } of (await read(fetch, MAPS)).items)
          await write(fetch, 'PUT', `${MAPS}/${metadata.name}`, { metadata, data: { at: String(Date.now()) } })
        for (let ping = 0; ping < 20; ping++) await server.handle({ ...PING, signal })
        await wait(2000)
      }
    }
    const others = { add: (server: KubeServer) => ensureMap(server.fetch, 'added') }
    const { requests } = await explore({ run, others, patience: 5000, schedules: { faults: [], limit: 2 } })
    expect(requests).toBeLessThan(300)
  })

  test('keeps running in a replay until the last scheduled event is reached', async () => {
    const run = beating(async () => {})
    const others = { late: (server: KubeServer) => ensureMap(server.fetch, 'late') }
    const always = async (server: KubeServer) => expect(hasMap('late')(server)).rejects.toThrow('late')
    const explored = explore({ run, others, always, patience: 5000, schedules: { only: '200 other late' } })
    await expect(explored).rejects.toThrow("under the schedule '200 other late'")
  })

  test('gets faults injected up to its last request if the heartbeats end by themselves', async () => {
    const run = async ({ fetch, call }: RunContext): Promise<void> => {
      if (call > 0) return
      await ensureMap(fetch, 'beat')
      for (let count = 1; count <= 10; count++) await wait(30_000).then(() => beat(fetch, count))
      expect((await fetch(MAPS)).status).toBe(200)
    }
    await expect(explore({ run, schedules: { faults: ['unavailable'] } })).rejects.toThrow("'12 unavailable'")
  })
})

test('`eventually` is checked after the signal has aborted', async () => {
  let stopped: AbortSignal
  const run = async ({ fetch, signal }: RunContext): Promise<void> => {
    stopped = signal
    for (;;) await fetch(MAPS).then(() => wait(50_000))
  }
  const seen = new Set<boolean>()
  await explore({ run, eventually: () => seen.add(stopped.aborted), schedules: { only: '' } })
  expect([...seen]).toEqual([true])
})

test('the trace suggests outsideMs if the program awaits something other than a request or timer', async () => {
  const run = ({ fetch }: RunContext) => fetch(MAPS).then(() => new Promise(() => {}))
  await expect(explore({ run, eventually: hasMap('done') })).rejects.toThrow('for real I/O, set outsideMs')
})
