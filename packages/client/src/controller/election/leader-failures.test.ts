import { describe, expect, it, onTestFinished } from 'vitest'
import { notFound, track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { type LeaderElectionOptions, LeaderElector, type Lease } from './leader-election.ts'

/** A candidate `a` before a server that stores one Lease, unless `fail` returns a response. */
function setUp(options: Partial<LeaderElectionOptions> = {}, lease?: Lease) {
  const server = { lease, fail: (_method: string): Response | Promise<Response> | undefined => undefined }
  const { kube, clock, requests, warnings } = stubClient(async (_, request) => {
    const failure = server.fail(request.method)
    if (failure) return failure
    if (request.method !== 'GET') server.lease = (await request.json()) as Lease
    return server.lease ? Response.json(server.lease) : notFound('l')
  })
  const leases = kube.resource<Lease>('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const elector = new LeaderElector(leases, { name: 'l', identity: 'a', ...options })
  const abort = new AbortController()
  onTestFinished(() => abort.abort())
  const lost: Error[] = []
  const untilLost = (signal: AbortSignal) =>
    new Promise((resolve) => signal.addEventListener('abort', () => resolve(lost.push(signal.reason as Error))))
  const start = async (work: (signal: AbortSignal) => unknown = untilLost) => {
    const running = track(elector.run(work, { signal: abort.signal }))
    await clock.step(0)
    return running
  }
  const stop = async (stepMs = 0) => {
    abort.abort(new Error('stopped'))
    await clock.step(stepMs)
  }
  const takeMethods = () => requests.splice(0).map(({ method }) => method)
  return { leases, server, clock, warnings, elector, lost, untilLost, start, stop, takeMethods, requests }
}

const heldBy = (holderIdentity: string): Lease => ({
  metadata: { name: 'l' },
  spec: { holderIdentity, leaseDurationSeconds: 15 },
})

it('renews without reading, announces itself once, and keeps the lease when it stops', async () => {
  const { elector, server, clock, start, stop, takeMethods } = setUp()
  const leaders = [elector.leader]
  elector.on('new-leader', (identity) => leaders.push(identity))
  await start()
  await clock.step(4000)
  await stop()
  expect([takeMethods(), leaders]).toEqual([
    ['GET', 'POST', 'PUT', 'PUT'],
    ['', 'a'],
  ])
  expect(server.lease).toMatchObject({ kind: 'Lease', spec: { holderIdentity: 'a', leaseTransitions: 0 } })
})

it('lets an older server drop an unknown field of the Lease, in a renewal and in the release', async () => {
  const { clock, start, stop, requests } = setUp({ releaseOnCancel: true })
  await start()
  await clock.step(2000)
  await stop()
  const updates = requests.filter(({ method }) => method === 'PUT')
  expect(updates.map(({ url }) => new URL(url).searchParams.get('fieldValidation'))).toEqual(['Warn', 'Warn'])
})

it('acquires a Lease that has no spec', async () => {
  const { elector, server, start } = setUp({}, { metadata: { name: 'l' } })
  await start()
  expect([elector.isLeader, server.lease?.spec?.leaseTransitions]).toEqual([true, 1])
})

it.each([
  [429, 4, 8000],
  [429, 8, 1],
  [503, 15, 1],
])('keeps the lease after a %i with Retry-After: %i, for %i ms', async (status, seconds, forMs) => {
  const { server, clock, elector, lost, start } = setUp()
  elector.on('error', () => {})
  await start()
  const endsAt = clock.now() + 2000 + forMs
  const headers = { 'retry-after': String(seconds) }
  server.fail = () => (clock.now() < endsAt ? new Response(null, { status, headers }) : undefined)
  await clock.step(30_000)
  expect(lost).toEqual([])
})

describe('losing the lease', () => {
  it('to another candidate names it, and releases nothing', async () => {
    const { server, clock, lost, start, takeMethods } = setUp({ releaseOnCancel: true })
    await start()
    server.lease = heldBy('b')
    server.fail = (method) => (method === 'PUT' ? statusResponse(409) : undefined)
    await clock.step(2000)
    expect(lost).toMatchObject([
      { message: 'a is no longer the leader: b has taken the lease', cause: expect.any(Error) },
    ])
    expect(takeMethods().slice(2)).toEqual(['PUT', 'GET', 'GET'])
  })

  it('to a silent server takes 12 seconds, and warns of the first failure and the loss', async () => {
    const { elector, server, clock, lost, warnings, start } = setUp()
    await start()
    server.fail = (method) => (method === 'PUT' ? statusResponse(500) : new Promise(() => {}))
    await clock.step(11_999)
    expect([elector.isLeader, lost]).toEqual([true, []])
    await clock.step(1)
    expect([elector.isLeader, lost[0]?.message]).toEqual([
      false,
      expect.stringContaining('waiting for a renewal of Lease l'),
    ])
    expect(warnings).toEqual([
      'FreshRead: a request for Lease l failed: Timed out after 5000 ms waiting for Lease default/l',
      expect.stringMatching(/^FreshRead: lost Lease l; a is no longer the leader: .* \(last error: Timed out/),
    ])
  })
})

describe('a candidate that finds the Lease missing waits for the lease duration', () => {
  const released: Lease = { metadata: { name: 'l' }, spec: { holderIdentity: '', leaseDurationSeconds: 1 } }

  it.each([
    ['it lost the race to create it', undefined],
    ['it lost the race for a released Lease', released],
    ['it has seen a holder, who may have renewed since', heldBy('b')],
  ])('if %s', async (_, lease) => {
    const { server, clock, elector, start, takeMethods } = setUp({ retryPeriodMs: 500 }, lease)
    server.fail = (method) => (method === 'GET' ? undefined : statusResponse(409))
    await start()
    await clock.step(5000)
    server.fail = () => undefined
    server.lease = undefined
    takeMethods()
    await clock.step(lease ? 15_000 : 10_000)
    expect(takeMethods()).not.toContain('POST')
    await clock.step(3000)
    expect(elector.isLeader).toBe(true)
  })
})

describe('after a pause that outlasts the term', () => {
  /** Starts leading. `pause` moves the clock without firing a timer. */
  async function lead() {
    const context = setUp()
    const { clock, start, untilLost, takeMethods } = context
    let signal!: AbortSignal
    await start((given) => untilLost((signal = given)))
    takeMethods()
    const { now } = clock
    const pause = (ms: number) => void (clock.now = () => now.call(clock) + ms)
    return { ...context, signal, pause }
  }
  const child = { kind: 'Lease', metadata: { name: 'child' } }

  it.each<[string, (signal: AbortSignal) => object]>([
    ["the leader's signal", (signal) => ({ signal })],
    ['a derived signal', (signal) => ({ signal: AbortSignal.any([signal, new AbortController().signal]) })],
    ['a timeout', (signal) => ({ signal, timeoutMs: 60_000 })],
  ])('a write with %s is not sent', async (_, limits) => {
    const { leases, signal, pause, takeMethods, warnings } = await lead()
    pause(12_000)
    await expect(leases.create(child, limits(signal))).rejects.toMatchObject({ code: 'ERR_LEADERSHIP_LOST' })
    expect(takeMethods()).toEqual([])
    expect(warnings).toEqual([expect.stringContaining('Lease l was not renewed in time')])
  })

  it('a retry is not sent', async () => {
    const { server, clock, leases, signal, pause, takeMethods } = await lead()
    server.fail = () => new Response('', { status: 429, headers: { 'retry-after': '1' } })
    leases.client.session.on('retry', () => pause(12_000))
    const write = track(leases.create(child, { signal }))
    await clock.step(1900)
    expect(write.state).toContain('no longer the leader')
    expect(takeMethods()).toEqual(['POST'])
  })

  it('a write with an unrelated signal is sent', async () => {
    const { leases, pause, takeMethods } = await lead()
    pause(12_000)
    await leases.create(child, { signal: new AbortController().signal })
    expect(takeMethods()).toEqual(['POST'])
  })
})

it('warns once for each series of failures, and not of a lost race', async () => {
  const { server, clock, warnings, start } = setUp()
  server.fail = (method) => (method === 'POST' ? statusResponse(409) : undefined)
  await start()
  server.lease = heldBy('b')
  const counts = [warnings.length]
  for (const code of [403, 403, 0, 403]) {
    server.fail = () => (code ? statusResponse(code) : undefined)
    await clock.step(3200)
    counts.push(warnings.length)
  }
  expect(counts).toEqual([0, 1, 1, 1, 2])
})

it.each<[string, (reason: unknown) => unknown, string]>([
  ['the reason', (reason) => reason, 'resolved'],
  ['an error that the reason caused', (cause) => new Error('aborted', { cause }), 'resolved'],
  ['another error', () => new Error('failed'), 'failed'],
])('when work is stopped and throws %s, run() ends as "%s"', async (_, toError, state) => {
  const { start, stop, untilLost } = setUp()
  const running = await start(async (signal) => {
    await untilLost(signal)
    throw toError(signal.reason)
  })
  await stop()
  expect(running.state).toBe(state)
})

describe('releaseOnCancel', () => {
  it.each([
    [403, 1, 'a request for Lease l failed: The server responded with 403'],
    [500, 8, 'waiting for the release of Lease l (The server responded with 500'],
  ])('gives up on %i after %i attempts', async (code, attempts, warning) => {
    const { server, warnings, start, stop, takeMethods } = setUp({ releaseOnCancel: true })
    const running = await start()
    server.fail = () => statusResponse(code)
    takeMethods()
    await stop(10_000)
    expect([running.state, takeMethods().length, warnings]).toEqual([
      'resolved',
      attempts,
      [expect.stringContaining(warning)],
    ])
  })

  it('sends nothing if the candidate never wrote', async () => {
    const { start, stop, takeMethods } = setUp({ releaseOnCancel: true }, heldBy('b'))
    await start()
    await stop()
    expect(takeMethods()).toEqual(['GET'])
  })

  it('accepts that the Lease was deleted', async () => {
    const { server, warnings, start, stop } = setUp({ releaseOnCancel: true })
    const running = await start()
    server.lease = undefined
    await stop()
    expect([running.state, server.lease, warnings]).toEqual(['resolved', undefined, []])
  })
})

it('names bad input', async () => {
  expect(() => new LeaderElector(undefined as never, { name: 'l', identity: 'a' })).toThrow('expected kube.resource(')
  expect(() => setUp({ name: 'a/b' })).toThrow('Invalid name')
  expect(() => setUp({ leaseDurationMs: 2 ** 31 * 1000 })).toThrow('must be a number up to 2147483647000')
  expect(() => setUp({ renewDeadlineMs: 2400 })).toThrow('greater than 1.2 times retryPeriodMs')
  expect(() => setUp({ releaseOnCancel: 1 as never })).toThrow(
    'LeaderElector: option "releaseOnCancel" must be a boolean',
  )
  expect(() => setUp({ retryPeriod: 1 } as never)).toThrow('did you mean "retryPeriodMs"')
  const { start } = setUp({ retryPeriodMs: undefined } as never)
  expect((await start('work' as never)).state).toContain('expected a function')
  await start()
  expect((await start()).state).toContain('already running')
})

it('names the missed renewal if the process was paused while a renewal was in flight', async () => {
  const { server, clock, lost, start, warnings } = setUp()
  await start()
  const { now } = clock
  server.fail = () => void (clock.now = () => now.call(clock) + 25_000)
  await clock.step(2000)
  expect(lost.map(({ message }) => message)).toEqual(['a is no longer the leader: Lease l was not renewed in time'])
  expect(warnings).toHaveLength(1)
})
