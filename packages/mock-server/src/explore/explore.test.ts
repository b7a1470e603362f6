import { yieldMacrotask } from '@freshread/core/apiserver'
import { describe, expect, test, vi } from 'vitest'
import type { KubeServer } from '../server/kube-server.ts'
import { setup as setupWidget } from '../../test/explored-operator.ts'
import { serve } from '../hosts/http.ts'
import { setTimeout as wait } from 'node:timers/promises'
import { explore, type Failure, type RunContext } from './explore.ts'
import { pod } from '../../../../test/support/objects.ts'

const PODS = '/api/v1/namespaces/default/pods'

interface List {
  readonly items: readonly { readonly metadata: { readonly name: string; readonly resourceVersion: string } }[]
}

const GENERATED_POD = { ...pod('web'), metadata: { generateName: 'web-' } }

async function send(fetch: RunContext['fetch'], method: string, url: string, body?: object): Promise<Response> {
  const init = body === undefined ? {} : { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } }
  return fetch(url, { method, ...init })
}

/** Creates a pod with a generated name if a cached list is empty. */
async function naive({ fetch }: RunContext): Promise<void> {
  const response = await fetch(`${PODS}?resourceVersion=0`)
  if (!response.ok) throw new Error(`list: ${response.status}`)
  const { items } = (await response.json()) as List
  if (items.length === 0) await send(fetch, 'POST', PODS, GENERATED_POD)
}

/** Creates a pod with a fixed name, so that a repeated create cannot duplicate it. */
async function careful({ fetch }: Pick<RunContext, 'fetch'>): Promise<void> {
  const response = await send(fetch, 'POST', PODS, pod('web'))
  if (!response.ok && response.status !== 409) throw new Error(`create: ${response.status}`)
}

async function atMostOnePod(kube: KubeServer): Promise<void> {
  expect((await kube.dump('pods')).length).toBeLessThanOrEqual(1)
}

async function onePod(kube: KubeServer): Promise<void> {
  expect(await kube.dump('pods')).toHaveLength(1)
}

describe('explore', () => {
  test('finds the shortest schedule that breaks a controller, and prints its trace', async () => {
    const failures: Failure[] = []
    const found = explore({
      run: naive,
      always: atMostOnePod,
      schedules: { faults: ['stale'] },
      onFailure: (failure) => void failures.push(failure),
    })
    await expect(found).rejects.toThrow(
      /expected 2 to be less than or equal to 1[^]*The `always` check failed under the schedule '2 stale'/,
    )
    const [{ schedule, trace, drawing }] = failures as [Failure]
    expect(schedule).toBe('2 stale')
    expect(trace).toMatch(/^3 .* LIST pods at 0 .* from the cache as of \d+, the storage is at \d+$/m)
    expect(drawing).toMatch(/^<svg [^]*<\/svg>$/)
  })

  test('escapes control characters in the trace', async () => {
    const run = async ({ fetch }: RunContext): Promise<void> => {
      await fetch(PODS)
      throw new Error('\u001b[2J')
    }
    await expect(explore({ run })).rejects.toThrow('run throws: \\u001b[2J')
  })

  test('escapes quotes in the replay schedule that it prints', async () => {
    const others = { "a user's pod": (server: KubeServer) => server.load(pod('x')) }
    const explored = explore({ run: careful, others, always: atMostOnePod })
    await expect(explored).rejects.toThrow(String.raw`only: 'v1: 1 other a user\'s pod'`)
  })

  test('replays the schedule of a failure', async () => {
    const again = explore({ run: naive, always: atMostOnePod, schedules: { only: '2 stale' } })
    await expect(again).rejects.toThrow("under the schedule '2 stale'")
  })

  test('tries every schedule if the controller is correct', async () => {
    const explored = await explore({ run: careful, always: atMostOnePod, eventually: onePod, schedules: { upTo: 2 } })
    expect(explored).toMatchObject({ complete: true })
    expect(explored.schedules + explored.equivalent).toBeGreaterThan(20)
    expect(explored.unmet).toEqual(['replica', 'notYet', 'tooOld', 'watchEnd', 'slow', 'late', 'cold'])
  })

  test.each([
    ['pods', 410],
    ['widgets', 404],
  ])('with the scheduled fault "tooOld", a watch of %s fails with %i', async (resource, code) => {
    const received = new Set()
    const run = async ({ fetch }: RunContext): Promise<void> => {
      const response = await fetch(`/api/v1/${resource}?watch=true`)
      received.add(response.ok ? (await response.json()).object.code : response.status)
    }
    await explore({ run, schedules: { only: '1 tooOld' } })
    expect([...received]).toEqual([code])
  })

  test('finds a failure that depends on state kept between calls, if the program reads `call`', async () => {
    let failures = 0
    const run = async ({ fetch, call }: RunContext): Promise<void> => {
      if (call === 0) failures = 0
      const { status } = await send(fetch, 'POST', PODS, pod(failures > 1 ? 'other' : 'web'))
      if (status !== 503) return
      failures++
      throw new Error('unavailable')
    }
    const eventually = async (kube: KubeServer): Promise<void> =>
      expect((await kube.dump('pods'))[0]).toMatchObject({ metadata: { name: 'web' } })
    const explored = explore({ run, eventually, schedules: { faults: ['unavailable'], upTo: 3 } })
    await expect(explored).rejects.toThrow("'1 unavailable, 2 unavailable'")
  })

  test('finds a failure that another actor causes', async () => {
    const claim = async ({ fetch }: RunContext): Promise<void> => {
      const { items } = (await (await fetch(PODS)).json()) as List
      if (items.length > 0) await send(fetch, 'PUT', `${PODS}/${items[0]!.metadata.name}/nope`, {})
    }
    const run = explore({
      run: claim,
      others: { 'a user makes a pod': (kube) => kube.load(pod('x')) },
      eventually: async (kube) => expect(await kube.dump('pods')).toHaveLength(0),
      schedules: { faults: ['stale'] },
    })
    await expect(run).rejects.toThrow("'1 other a user makes a pod'")
  })

  test('runs an endless program until `eventually` can pass, then aborts the program', async () => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    let ended = 0
    const explored = await explore({
      run: async ({ fetch, signal }) => {
        signal.addEventListener('abort', () => ended++)
        while (!signal.aborted) {
          await careful({ fetch })
          await new Promise((resolve) => setTimeout(resolve, 120_000))
        }
      },
      eventually: onePod,
      schedules: { upTo: 2, faults: ['crash', 'unavailable'] },
    })
    expect(explored.complete).toBe(true)
    expect(ended).toBeGreaterThanOrEqual(explored.schedules)
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/never injected.*: crash$/)]])
    warn.mockRestore()
  })

  test("finds a failure that occurs when a response arrives after the program's next timer", async () => {
    const run = async ({ fetch, signal }: RunContext): Promise<void> => {
      const reconcile = async (): Promise<void> => {
        const { items } = (await (await fetch(PODS)).json()) as List
        if (items.length === 0) await send(fetch, 'POST', PODS, GENERATED_POD)
      }
      setInterval(() => void reconcile(), 10_000)
      await reconcile()
      await new Promise((resolve) => signal.addEventListener('abort', resolve))
    }
    const explored = explore({ run, always: atMostOnePod, schedules: { faults: ['slow', 'stale'], upTo: 3 } })
    await expect(explored).rejects.toThrow(/under the schedule '1 slow 10001 ms'[^]*the response to request 1 arrives/)
  })

  test('finds a failure that occurs when timers fire out of order', async () => {
    const run = async ({ fetch, call }: RunContext): Promise<void> => {
      if (call > 0) return
      const begun = wait(200).then(() => send(fetch, 'POST', PODS, pod('web')))
      await wait(150)
      await wait(100)
      expect((await send(fetch, 'DELETE', `${PODS}/web`)).status).toBe(200)
      await begun
    }
    const explored = explore({ run, schedules: { faults: ['late'] } })
    await expect(explored).rejects.toThrow(
      /under the schedule '1 late 2':\n\n1 +0.2 s +the program is busy.*\n1 .*DELETE/,
    )
  })

  test('detects nondeterministic code', async () => {
    let runs = 0
    const run = async ({ fetch }: RunContext): Promise<void> => {
      runs++
      await send(fetch, 'POST', PODS, pod(`web-${runs}`))
    }
    await expect(explore({ run, schedules: { upTo: 3 } })).rejects.toThrow(
      /does not do the same thing every time. Request 1 was\n\nPOST .*"web-\d+".*\n\nand then\n\nPOST .*"web-\d+"/,
    )
  })

  test('serves stale custom resources from a replica', async () => {
    const widget = '/apis/example.com/v1/namespaces/default/widgets/a'
    const run = async ({ fetch }: RunContext): Promise<void> => {
      await fetch(widget, { method: 'DELETE' })
      expect((await fetch(`${widget}?resourceVersion=0`)).status).toBe(404)
    }
    const explored = explore({ setup: setupWidget, run, schedules: { only: '2 replica 1' } })
    await expect(explored).rejects.toThrow(/expected 200 to be 404[^]*'2 replica 1'/)
  })

  test('injects faults into requests over a socket', async () => {
    const run = async (context: RunContext): Promise<void> => {
      const served = await serve({ server: context.server })
      context.signal.addEventListener('abort', () => void served.close())
      await naive({ ...context, fetch: (path, init) => fetch(served.url + String(path), init) })
    }
    const explored = explore({ run, always: atMostOnePod, outsideMs: 200, schedules: { faults: ['stale'] } })
    await expect(explored).rejects.toThrow("under the schedule '2 stale'")
  })

  test('with outsideMs, wakes a program that sleeps before a retry', async () => {
    const statuses: number[] = []
    const run = async ({ server, schedule }: RunContext): Promise<void> => {
      const served = await serve({ server })
      const list = async (): Promise<number> => {
        const response = await fetch(served.url + PODS)
        await response.text()
        if (schedule !== '') statuses.push(response.status)
        return response.status
      }
      while ((await list()) === 429) await wait(1000)
      await served.close()
    }
    await explore({ run, outsideMs: 200, schedules: { only: '1 notYet' } })
    expect(statuses).toEqual([429, 200])
  })

  test('restores timers and random numbers', async () => {
    const before = [Date, setTimeout, Math.random, crypto.randomUUID]
    await explore({ run: careful, schedules: { upTo: 1 } })
    expect([Date, setTimeout, Math.random, crypto.randomUUID]).toEqual(before)
  })

  test('reports complete: false if the program sends more requests than upTo', async () => {
    const explored = await explore({ run: naive, schedules: { upTo: 1, faults: ['unavailable'] } })
    expect(explored).toMatchObject({ complete: false, unexplored: expect.arrayContaining(['CREATE pods']) })
  })

  test('also injects faults into requests that the program sends only after an earlier fault', async () => {
    const run = async ({ fetch }: RunContext): Promise<void> => {
      for (let i = 0; i < 6; i++) await fetch('/version')
      if (!(await fetch(PODS)).ok) expect((await fetch('/api/v1/nodes')).ok).toBe(true)
    }
    await expect(explore({ run, schedules: { faults: ['unavailable'] } })).rejects.toThrow(
      '7 unavailable, 8 unavailable',
    )
  })

  test('does not create a duplicate object when it injects a conflict into a create with generateName', async () => {
    const explored = explore({ run: naive, always: atMostOnePod, schedules: { only: '2 conflict' } })
    await expect(explored).resolves.toMatchObject({ schedules: 1 })
  })

  test('prints the warnings of the fault-free run once, and no others', async () => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    await explore({
      run: async ({ fetch }) => console.warn((await fetch(PODS)).status),
      schedules: { faults: ['unavailable'] },
    })
    expect(warn.mock.calls).toEqual([[200]])
    warn.mockRestore()
  })

  test('delivers the responses to concurrent requests in request order', async () => {
    const order: string[] = []
    const run = async ({ fetch, call }: RunContext): Promise<void> => {
      if (call > 0) return
      // Until the first watch, responses are cached, which orders them too.
      await (await fetch('/api/v1/secrets?watch=1')).body!.cancel()
      await Promise.all([PODS, '/api/v1/nodes'].map((path) => fetch(path).then(() => order.push(path))))
    }
    const authorize = async ({ resource }: { resource: string }): Promise<true> => {
      // The first request takes longer, so the second could overtake it.
      if (resource === 'pods') await yieldMacrotask()
      return true
    }
    await explore({ run, server: { authorize }, schedules: { only: '' } })
    expect(order.slice(0, 2)).toEqual([PODS, '/api/v1/nodes'])
  })

  test('lets the code handle a watch event before it serves the next request', async () => {
    const order: string[] = []
    const run = async ({ fetch, call }: RunContext): Promise<void> => {
      if (call > 0) return
      const watch = (await fetch(`${PODS}?watch=1`)).body!.getReader()
      await send(fetch, 'POST', PODS, pod('a'))
      const handleEvent = async (): Promise<void> => {
        await watch.read()
        await yieldMacrotask()
        await yieldMacrotask()
        order.push('event')
      }
      await Promise.all([handleEvent(), fetch('/version')])
      await watch.cancel()
    }
    await explore({ run, others: { mark: () => void order.push('request') }, schedules: { only: '3 other mark' } })
    expect(order.slice(-2)).toEqual(['event', 'request'])
  })

  test('draws the same random numbers while a concurrent request is served', async () => {
    const drawn = new Set<number>()
    const run = async ({ fetch }: RunContext): Promise<void> => {
      const jitter = fetch(PODS)
        .then(yieldMacrotask)
        .then(() => drawn.add(Math.random()))
      await Promise.all([jitter, fetch('/api/v1/nodes')])
    }
    await explore({ run, schedules: { only: '' } })
    expect(drawn.size).toBe(1)
  })

  test('generates the same random numbers regardless of background work', async () => {
    let wake = (): void => {}
    const background = new Promise<void>((resolve) => (wake = resolve)).then(() => Math.random())
    const drawn = new Set<number>()
    const run = async ({ fetch }: RunContext): Promise<void> => {
      wake()
      await background
      drawn.add(Math.random())
      await fetch(PODS)
    }
    await explore({ run, schedules: { only: '' } })
    expect(drawn.size).toBe(1)
  })

  test('cancels the timers that an aborted program starts while it stops', async () => {
    const stop = new AbortController()
    let retries = 0
    const run = async ({ fetch }: RunContext): Promise<void> => {
      const watch = await fetch(`${PODS}?watch=1`)
      stop.abort(new Error('stopped'))
      await watch.text()
      setInterval(() => retries++, 1)
    }
    await expect(explore({ run, signal: stop.signal })).rejects.toThrow('stopped')
    retries = 0
    await wait(5)
    expect(retries).toBe(0)
  })

  describe('after a test timeout', () => {
    const globals = () => [Date, setTimeout, Math.random, console.warn]
    let before: unknown[]
    let exploring: Promise<unknown>
    test.fails('an endless exploration times out', { timeout: 20 }, async () => {
      before = globals()
      exploring = explore({ run: () => new Promise(() => undefined), patience: Infinity })
      expect(await exploring).toBeDefined()
    })
    test('the globals are restored and the exploration has stopped', async () => {
      expect(globals()).toEqual(before)
      await expect(exploring).rejects.toThrow(/timed out/)
    })
  })

  test.each([
    [{ run: careful, signal: AbortSignal.abort(new Error('stopped')) }, 'stopped'],
    [{ run: 1 }, 'run must be a function'],
    [{ run: careful, allways: () => undefined }, 'unknown option "allways"'],
    [{ run: careful, schedules: { faults: ['odd'] } }, 'unknown fault odd'],
    [{ run: careful, schedules: { upTo: 0 } }, 'schedules.upTo must be a positive integer, got 0'],
    [{ run: careful, schedules: { only: 'stale' } }, "expected a schedule such as '2 stale, 4 crash'"],
    [{ run: careful, schedules: { only: '1 odd' } }, "unknown event 'odd'"],
    [{ run: careful, schedules: { only: '1 tick fast' } }, "expected a step such as 'tick 1 ms'"],
    [{ run: careful, hotLoopLimit: 0 }, 'hotLoopLimit must be a positive number or Infinity, got 0'],
    [{ run: () => undefined }, 'the code made no request'],
  ])('refuses %j', async (options, message) => {
    await expect(explore(options as never)).rejects.toThrow(message)
  })
})
