import { isNotFound, KubeClient, retryOnConflict, type KubeObject, type ResourceClient } from '@freshread/client'
import { describe, expect, it } from 'vitest'
import { explore, type ExploreOptions, type Failure, type Fault } from './explore.ts'

type Secrets = ResourceClient<KubeObject>
type Failed = Error & { code?: unknown }

const faults: Fault[] = ['gatewayTimeout', 'silent', 'delayedWrite', 'repeatedWrite']
const report = { metadata: { generateName: 'report-' } }

/** A script that runs once, and must create at most one Secret. */
function script(work: (secrets: Secrets) => Promise<unknown>): ExploreOptions {
  return {
    async run({ fetch, call }) {
      const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch })
      if (call === 0) await work(kube.resource<KubeObject>('v1', 'secrets', { namespace: 'default' }))
    },
    eventually: async (server) => expect((await server.dump('secrets')).length).toBeLessThanOrEqual(1),
  }
}

const repeatsIf = (isRetried: (error: Failed) => boolean) =>
  script((secrets) => secrets.create(report).catch((error) => (isRetried(error) ? secrets.create(report) : undefined)))

const looksFirst = script((secrets) =>
  secrets.create(report).catch(async () => {
    const { items } = await secrets.list({ consistent: true }).all()
    if (items.length === 0) await secrets.create(report)
  }),
)

const countOf = ({ metadata }: KubeObject) => Number(metadata?.labels?.['count'] ?? 0)
const increments: ExploreOptions = {
  ...script((secrets) =>
    retryOnConflict(async () => {
      const old = await secrets.get('a')
      await secrets.update({ ...old, metadata: { ...old.metadata, labels: { count: String(countOf(old) + 1) } } })
    }),
  ),
  setup: (server) => server.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' } }),
  always: async (server) => expect(countOf((await server.dump('secrets'))[0]!)).toBeLessThanOrEqual(1),
}

async function failureOf(options: ExploreOptions): Promise<Failure> {
  let failure!: Failure
  await expect(explore({ ...options, onFailure: (found) => (failure = found) })).rejects.toThrow('To replay')
  return failure
}

describe.each([
  [
    'repeats a create after a 5xx',
    repeatsIf(({ code }) => Number(code) >= 500),
    '1 gatewayTimeout',
    /201, stored, but the caller got 504/,
  ],
  [
    'repeats a create after the default timeout',
    repeatsIf(({ name }) => name.includes('Timeout')),
    '1 silent',
    /stored, but the caller got no response[^]*120.0 s +the caller gives up/,
  ],
  [
    'looks for the object before it repeats a create',
    looksFirst,
    '1 delayedWrite',
    /still in flight, but the caller got 504[^]*201, stored, after the delay/,
  ],
  [
    'increments in retryOnConflict',
    increments,
    '2 repeatedWrite',
    /200, stored, but the gateway sends it again\n.*409 Conflict/,
  ],
])('a program that %s', (_, program, schedule, trace) => {
  it('fails with a minimal schedule, which can be replayed', async () => {
    const found = await failureOf({ ...program, schedules: { faults } })
    expect(found.schedule).toBe(schedule)
    expect(found.trace).toMatch(trace)
    expect((await failureOf({ ...program, schedules: { only: schedule } })).trace).toMatch(trace)
  })
})

it('injects no opt-in faults by default, but lists them in the error for an unknown fault', async () => {
  const schedules: string[] = []
  const run: ExploreOptions['run'] = (context) => {
    schedules.push(context.schedule)
    return context.fetch('/api/v1/namespaces/default/secrets/a', { method: 'DELETE' })
  }
  const { unmet } = await explore({ run, schedules: { upTo: 1 } })
  expect([...schedules, ...unmet].join()).not.toMatch(new RegExp(faults.join('|')))
  await expect(explore({ run, schedules: { faults: ['odd' as Fault] } })).rejects.toThrow(faults.join(', '))
})

it('finds a failure that occurs when a delayed write is stored between two later requests', async () => {
  const program = script(async (secrets) => {
    const create = () => secrets.create({ metadata: { name: 'a' } })
    await create().catch(() => undefined)
    const isAbsent = await secrets.get('a').then(() => false, isNotFound)
    if (isAbsent) await create().catch((error: Failed) => expect(error.code).not.toBe(409))
  })
  const { schedule } = await failureOf({ ...program, schedules: { faults: ['delayedWrite'] } })
  expect(schedule).toMatch(/^1 delayedWrite, \d arrive$/)
})

it('the repeatedWrite fault never repeats a POST', async () => {
  const program = script((secrets) => secrets.create(report))
  await expect(explore({ ...program, schedules: { only: '1 repeatedWrite' } })).resolves.toMatchObject({ requests: 1 })
})

it('the "silent" fault breaks the connection after 125 s, even if `patience` is shorter', async () => {
  const { trace } = await failureOf({
    run: ({ fetch }) => fetch('/version').catch((error) => expect.fail(String(error))),
    patience: 1000,
    schedules: { only: '1 silent' },
  })
  expect(trace).toMatch(/125.0 s +run throws: TypeError: fetch failed/)
})

it.each([
  ['a DOMException', new DOMException('too slow', 'TimeoutError')],
  ['a plain object', { code: 'too slow' }],
  ['an object without a prototype', Object.assign(Object.create(null), { code: 'too slow' })],
  ['a frozen error', Object.freeze(new Error('too slow'))],
])('reports the failure with a trace if the program throws %s', async (_, error) => {
  const explored = explore({ run: ({ fetch }) => fetch('/version').then(() => Promise.reject(error)) })
  await expect(explored).rejects.toThrow(/too slow[^]*GET .version[^]*To replay/)
})

it.each([
  ['2 replica', "as in '2 replica 1'"],
  ['2 replica first', "as in '2 replica 1'"],
  ['2 other', "as in '2 other NAME'"],
  ['1 silent stored', "use 'silent' or 'silent dropped'"],
])("suggests the correct syntax for '%s'", async (only, message) => {
  const run: ExploreOptions['run'] = ({ fetch }) => fetch('/api/v1/pods').then(() => fetch('/api/v1/pods'))
  await expect(explore({ run, schedules: { only } })).rejects.toThrow(message)
})

it.each([
  [{ only: ['2 stale'] }, "schedules.only must be one string, such as '2 stale, 4 crash'"],
  [{ faults: 'delayedWrite' }, "schedules.faults must be an array, such as ['delayedWrite']"],
])('suggests the correct syntax for %j', async (schedules, message) => {
  await expect(explore({ run() {}, schedules: schedules as never })).rejects.toThrow(message)
})

it('the trace explains that "silent dropped" hangs before the request reaches the server', async () => {
  const program: ExploreOptions = {
    ...script((secrets) => secrets.create(report)),
    eventually: async (server) => expect(await server.dump('secrets')).toHaveLength(1),
  }
  const { trace } = await failureOf({ ...program, schedules: { only: '1 silent dropped' } })
  expect(trace).toContain('the connection hangs before the request arrives\n')
})

const SECRETS = '/api/v1/namespaces/default/secrets'
const POST = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"metadata":{"name":"a"}}' }

it.each(['1 silent dropped', '1 delayedWrite'])(
  "a program that polls every 10 ms runs long enough to recover from the schedule '%s'",
  async (only) => {
    let isDone = false
    await explore({
      async run({ fetch }) {
        isDone = false
        void fetch(SECRETS, POST).catch(() => fetch(SECRETS, POST))
        while (!(await fetch(`${SECRETS}/a`)).ok) await new Promise((resolve) => setTimeout(resolve, 10))
        isDone = true
      },
      eventually: () => expect(isDone).toBe(true),
      schedules: { only },
    })
  },
)

it.each(['', '1 slow 5 ms', '1 lost', '1 delayedWrite'])(
  'counts and rejects an already aborted request, and stores nothing (schedule: %j)',
  async (only) => {
    let result: unknown
    const { requests } = await explore({
      run: async ({ fetch }) =>
        (result = await fetch(SECRETS, { ...POST, signal: AbortSignal.abort('early') }).catch(String)),
      eventually: async (server) => expect(await server.dump('secrets')).toEqual([]),
      schedules: { only },
    })
    expect([result, requests]).toEqual(['early', 1])
  },
)
