import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { BASE, LIST, OBJECT, after, write } from '../../test/support/stubs/scripted-session.ts'
import { NOT_YET, type Scripted, configMap, scriptedFetch } from '../../test/support/stubs/scripted.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { parseRequest } from '../protocol/request-path.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'

type Call = Parameters<FreshReadSession['run']>[0]

/** Creates an object at version 7 and reads it. */
async function writeAndRead(Session: typeof FreshReadSession, ...failures: Scripted[]) {
  const clock = new FakeClock(0)
  const session = new Session({ clock })
  const server = scriptedFetch(clock, [configMap('a', '7'), ...failures, configMap('a', '7')])
  const fetch = wrapFetch(server.fetch, session)
  await fetch(LIST, write)
  await after(clock, 30_000, fetch(OBJECT))
  return server.sent.slice(1).map(({ url }) => new URL(url).search)
}

it('calls run once per request, around its retries and its fallback', async () => {
  const seen: unknown[] = []
  class Audited extends FreshReadSession {
    protected override async run(call: Call) {
      const result = await super.run(call)
      seen.push([call.request.verb, call.tries.length, call.unpinned, result.answer?.response.status])
      return result
    }
  }
  expect(await writeAndRead(Audited, NOT_YET, NOT_YET)).toEqual(await writeAndRead(FreshReadSession, NOT_YET, NOT_YET))
  expect(seen).toEqual([
    ['create', 0, undefined, 200],
    ['get', 2, 'behind', 200],
  ])
})

it('uses the options that run passes on', async () => {
  class Unpinned extends FreshReadSession {
    protected override run(call: Call) {
      return super.run({ ...call, options: { ...call.options, pin: false } })
    }
  }
  expect(await writeAndRead(Unpinned)).toEqual([''])
})

it('sends what plan returns', async () => {
  class Ahead extends FreshReadSession {
    protected override plan(call: Call, needed?: string) {
      return super.plan(call, needed ?? '9')
    }
  }
  expect(await writeAndRead(Ahead)).toEqual(['?resourceVersion=9'])
})

it('reports the pin that plan returns, even if the version differs', async () => {
  const pins: unknown[] = []
  class Ahead extends FreshReadSession {
    protected override plan(call: Call, needed?: string) {
      this.once('try', ({ pin }) => pins.push(pin))
      return { ...super.plan(call, needed), pin: '9' }
    }
  }
  await writeAndRead(Ahead)
  expect(pins.at(-1)).toBe('9')
})

it('calls an override without super if legacyHooks names it', async () => {
  class Offline extends FreshReadSession {
    static readonly legacyHooks = ['run']
    protected override async run() {
      return { status: 0, error: new Error('offline') }
    }
  }
  await expect(writeAndRead(Offline)).rejects.toThrow('offline')
})

it('leaves unrelated members of the same names alone, and warns that it does', async () => {
  expectWarning('LoudJobs.run() does not call super.run()')
  expectWarning('LoudJobs.plan() does not call super.plan()')
  class Jobs extends FreshReadSession {
    override knowledge = new Set<string>()
    override run(job: () => string, times: number): string {
      return job().repeat(times)
    }
    override plan(): string[] {
      return [...this.knowledge]
    }
  }
  class LoudJobs extends Jobs {
    override run(job: () => string): string {
      return super.run(job, 2)
    }
  }
  expect(await writeAndRead(LoudJobs)).toEqual(['?resourceVersion=7'])
})

it("reads and changes the session's pins through knowledge", () => {
  const session = new (class extends FreshReadSession {})()
  const knowledge = session['knowledge']
  const request = parseRequest('GET', OBJECT)
  knowledge.saw(request, { resourceVersion: '7' })
  expect([knowledge.moment(request).needed, knowledge.place([BASE, 'configmaps'])[0].pin]).toEqual(['7', '7'])
  knowledge.changed(request)
  expect(session.exportPins().servers).toEqual({ [BASE]: { configmaps: '7!' } })
  knowledge.clear()
  expect(knowledge.servers.size).toBe(0)
})

it('exposes scopes, pending lists and rewinds through knowledge', () => {
  const session = new (class extends FreshReadSession {})()
  const knowledge = session['knowledge']
  const [request, list] = [parseRequest('GET', OBJECT), parseRequest('GET', LIST)]
  const start = knowledge.moment(request)
  expect(start).toStrictEqual({ at: knowledge.time, version: undefined, uid: undefined })
  knowledge.saw(request, { resourceVersion: '7' })
  expect(knowledge.place([BASE, 'configmaps', 'default', 'a'])[0].version).toBe('7')
  expect(knowledge.place(['other', 'pods'])).toEqual([{ parts: new Map() }, { parts: new Map() }])
  const onRead = knowledge.handedOut(list)
  expect(knowledge.moment(list).needed).toBe('')
  onRead()
  knowledge.saw(list, { resourceVersion: '9' }, knowledge.moment(list))
  const neededAfter = (version: string) => [knowledge.wasBehind(list, version), knowledge.moment(list).needed]
  expect([neededAfter('7'), neededAfter('9')]).toEqual([
    [false, '9'],
    [true, ''],
  ])
  expect([9, 8].map((found) => knowledge.isRewound(list, '9', found))).toEqual([false, true])
  knowledge.saw(request, { resourceVersion: '10' }, start)
  expect(session.exportPins().servers).toEqual({ [BASE]: { configmaps: '!' } })
})

it("translates the wall-clock times of a resource's lag", () => {
  const clock = Object.assign(new FakeClock(50_000), { monotonic: () => 1000 })
  const knowledge = new (class extends FreshReadSession {})({ clock })['knowledge']
  const lagOf = () => knowledge.lagOf(parseRequest('GET', OBJECT))
  const lag = lagOf()
  lag.refusesPins = true
  expect([lagOf().refusesPins, lag.refused('7', 50_000, 1000), lag.refused('7', 50_000, 1000)]).toEqual([
    true,
    false,
    true,
  ])
  expect([lag.isExpected(undefined, 50_000), lag.isExpected('7', 50_999), lag.isExpected('7', 51_000)]).toEqual([
    false,
    true,
    false,
  ])
  lag.answered('7')
  expect(lag.isExpected('7', 51_000)).toBe(false)
})

it('drops the pin through plan, and marks the reads that are current', async () => {
  const plans = new Set<string>()
  class Logged extends FreshReadSession {
    protected override plan(call: Call, needed?: string) {
      const plan = super.plan(call, needed)
      plans.add(`${call.request.verb} at "${plan.resourceVersion}": ${plan.isCurrent}`)
      return plan
    }
  }
  expect(await writeAndRead(Logged, NOT_YET, NOT_YET)).toEqual([
    '?resourceVersion=7',
    '?resourceVersion=7',
    '',
    '?limit=1',
  ])
  expect([...plans]).toEqual(['create at "": true', 'get at "7": false', 'get at "": true'])
})

it('keeps the deadline through run, which returns an abort as a result', async () => {
  const results: unknown[] = []
  class Audited extends FreshReadSession {
    protected override async run(call: Call) {
      const result = await super.run(call)
      results.push([result.status, call.tries.length, result.error])
      return result
    }
  }
  const clock = new FakeClock()
  const fetch = wrapFetch(scriptedFetch(clock, [{ status: 503 }]).fetch, new Audited({ clock, maxWaitMs: 400 }))
  await after(clock, 1000, fetch(OBJECT))
  const stop = new AbortController()
  clock.setTimeout(() => stop.abort('left'), 100)
  await expect(after(clock, 100, fetch(OBJECT, { signal: stop.signal }))).rejects.toBe('left')
  expect(results).toEqual([
    [503, 2, undefined],
    [503, 1, 'left'],
  ])
})

it('gives run the outcome that dropped the pin, after a single attempt too', async () => {
  const reasons: unknown[] = []
  class Audited extends FreshReadSession {
    protected override async run(call: Call) {
      const result = await super.run(call)
      reasons.push(call.unpinned)
      return result
    }
  }
  await writeAndRead(Audited, { status: 400 })
  expect(reasons).toEqual([undefined, 'rejected'])
})

it('plans no pin that the server has rejected, even if the override passes on only its first argument', async () => {
  class Forwarding extends FreshReadSession {
    protected override plan(call: Call) {
      return super.plan(call)
    }
  }
  const clock = new FakeClock(0)
  const server = scriptedFetch(clock, [({ search }) => (search ? { status: 400 } : configMap('a', '7'))])
  const fetch = wrapFetch(server.fetch, new Forwarding({ clock }))
  await fetch(LIST, write)
  await fetch(OBJECT)
  expect((await fetch(OBJECT)).status).toBe(200)
})
