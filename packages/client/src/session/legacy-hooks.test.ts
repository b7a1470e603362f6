import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { BASE, LIST, OBJECT, after, write } from '../../test/scripted-session.ts'
import { NOT_YET, type Scripted, configMap, scriptedFetch } from '../../test/scripted.ts'
import { wrapFetch } from '../adapters/fetch.ts'
import { parseRequest } from '../protocol/request-path.ts'
import { FreshReadSession } from './fresh-read-session.ts'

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
