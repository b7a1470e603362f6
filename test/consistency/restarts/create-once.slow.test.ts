import { FreshReadSession, KubeClient, type KubeObject, isAlreadyExists, mayHaveBeenApplied } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { runUntilSettled } from '../stalls/servers.ts'
import { axiosOf } from '../wiring/senders.ts'
import { createOnce } from './create-once.ts'

const baseURL = 'http://kube.test'
const match = { verb: 'create' }

describe.each(['axios', 'fetch'])('createOnce through %s', (transport) => {
  function start() {
    const clock = new FakeClock(0)
    const server = createKubeServer({ clock })
    /** Each caller has its own session, as another process would. */
    function create(object: KubeObject, options?: object, namespace = '') {
      const session = new FreshReadSession({ clock, random: () => 0.5, warn() {} })
      const axios = axiosOf({ baseURL, fetch: server.fetch, clock })
      attachFreshRead(axios, session)
      const kube = new KubeClient(
        transport === 'axios' ? { axios, session } : { baseURL, fetch: server.fetch, session },
      )
      // A client for all namespaces takes the namespace from the object.
      return createOnce(kube.resource('v1', 'configmaps').in(namespace), object, options)
    }
    const run = <T>(call: Promise<T>) => runUntilSettled(clock, call)
    return { server, clock, create, run, [Symbol.asyncDispose]: () => server.close() }
  }
  const objectOf = (owner: string) => ({ metadata: { name: 'a', namespace: 'default', annotations: { owner } } })
  const ownerOf = ({ metadata }: KubeObject) => metadata?.annotations?.['owner']

  const fault = fc.record({
    effect: fc.constantFrom('now', 'later', 'none'),
    failure: fc.constantFrom({ connection: 'broken' } as const, { status: 502 }, { status: 503 }),
  })
  const scenarios = fc.record({
    faults: fc.array(fault, { maxLength: 4 }),
    callers: fc.integer({ min: 1, max: 3 }),
    latencyMs: fc.constantFrom(0, 50, 2000),
    isFrozen: fc.boolean(),
  })

  it('succeeds for exactly the caller whose object is stored', async () => {
    const property = fc.property(scenarios, async ({ faults, callers, latencyMs, isFrozen }) => {
      await using setup = start()
      const { server, create, run } = setup
      await server.ready()
      server.control.latency(latencyMs)
      if (isFrozen) server.control.freeze()
      for (const { effect, failure } of faults) server.control.disruptNext({ effect, ...failure, match })
      const calls = Array.from({ length: callers }, (_, index) => create(objectOf(String(index))))
      // A late attempt arrives as soon as one caller has its result.
      const late = Promise.race(calls)
        .catch(() => {})
        .then(() => server.control.applyDelayedWrites())

      const results = await run(late.then(() => Promise.allSettled(calls)))

      const stored = (await server.dump('configmaps')).filter(ownerOf)
      expect(stored).toHaveLength(1)
      for (const [index, result] of results.entries()) {
        const outcome = result.status === 'fulfilled' ? ownerOf(result.value) : isAlreadyExists(result.reason)
        expect(outcome).toBe(String(index) === ownerOf(stored[0]!) ? String(index) : true)
      }
    })
    await fc.assert(property, { numRuns: 60 })
  })

  it.each([403, 422])('returns its object if the repeat gets %i', async (status) => {
    await using setup = start()
    setup.server.control.disruptNext({ effect: 'now', status: 502, match })
    setup.server.control.fail({ status, match })
    expect(ownerOf(await setup.run(setup.create(objectOf('me'))))).toBe('me')
  })

  it("throws the create's error, which is in doubt, if the get is forbidden", async () => {
    await using setup = start()
    setup.server.control.disruptNext({ effect: 'now', status: 502, match })
    setup.server.control.fail({ status: 403, match: { verb: 'get' } })
    const error = await setup.run(setup.create(objectOf('me')).catch((thrown: unknown) => thrown))
    expect(error).toSatisfy(isAlreadyExists)
    expect(error).toSatisfy(mayHaveBeenApplied)
  })

  it('finds its object after an outage that outlasts the create', async () => {
    await using setup = start()
    const { server, clock } = setup
    server.control.disruptNext({ effect: 'now', status: 502, match })
    server.control.fail({ status: 503 })
    clock.setTimeout(() => server.control.clearFaults(), 80_000)
    expect(ownerOf(await setup.run(setup.create(objectOf('me'))))).toBe('me')
  })

  it("throws the create's error for an invalid name", async () => {
    await using setup = start()
    const creating = setup.create({ metadata: { name: '../secrets/db', namespace: 'default' } })
    await expect(setup.run(creating)).rejects.toThrow('ConfigMap "../secrets/db" is invalid')
  })

  it("finds its object if the manifest's namespace is empty", async () => {
    await using setup = start()
    setup.server.control.disruptNext({ effect: 'now', status: 502, match })
    const object = { metadata: { ...objectOf('me').metadata, namespace: '' } }
    expect(ownerOf(await setup.run(setup.create(object, {}, 'default')))).toBe('me')
  })

  it('creates nothing after its signal has aborted', async () => {
    await using setup = start()
    const user = new AbortController()
    const throttle = () => (user.abort(), new Response('', { status: 429, headers: { 'retry-after': '1' } }))
    setup.server.control.failNext(throttle, match)
    await expect(setup.run(setup.create(objectOf('me'), { signal: user.signal }))).rejects.toThrow(/abort|cancel/)
    expect(setup.server.journal.writes({ status: 201 })).toEqual([])
  })

  it('refuses generateName', async () => {
    await using setup = start()
    await expect(setup.create({ metadata: { generateName: 'a-' } })).rejects.toThrow('Set metadata.name')
  })
})
