import { describe, expect, it, onTestFinished } from 'vitest'
import { expectWarning } from '../../setup/warnings.ts'
import { emulatedVersions, MemoryKV, StoredValue, type KubeObject } from '../../../packages/core/src/index.ts'
import { explore } from '../../../packages/mock-server/src/explore/explore.ts'
import { createKubeServer, type KubeServerOptions } from '../../../packages/mock-server/src/index.ts'
import { fromLink, toLink } from '../../../packages/page/src/lab/link.ts'
import { releases } from '../releases.ts'
import { fragileProgram } from './explored-program.ts'
import { recordsOf, releasesWith } from './records.ts'

const ofAllReleases = <Parsed>(name: string) =>
  releasesWith(name).flatMap((release) => recordsOf<Parsed>(release, name))

function start(options?: KubeServerOptions) {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  return server
}

/** Indexes objects by kind and name. It clears their resource versions, which differ from one storage to another. */
function byName(objects: readonly KubeObject[]) {
  return Object.fromEntries(
    objects.map(({ metadata, ...rest }) => [
      `${rest.apiVersion} ${rest.kind} ${metadata.namespace ?? ''}/${metadata.name}`,
      { ...rest, metadata: { ...metadata, resourceVersion: '' } },
    ]),
  )
}

const cases = releases.flatMap((release) => emulatedVersions.slice(-2).map((version) => [release, version] as const))

describe.each(cases)('data stored by release %s, under Kubernetes %s', (release, emulatedVersion) => {
  const dump = recordsOf<KubeObject>(release, 'dump.jsonl')

  it('serves every object and field of its etcd', async () => {
    const storage = new MemoryKV()
    for (const { key, value } of recordsOf<{ key: string; value: string }>(release, 'etcd.jsonl')) {
      await storage.txn({ key, expectedRevision: 0, put: StoredValue.fromBytes(new TextEncoder().encode(value)) })
    }
    const server = start({ storage, emulatedVersion })
    await server.ready()
    expect(byName(await server.dump())).toMatchObject(byName(dump))
    const widgets = await server.fetch('http://localhost/apis/example.com/v1/widgets?resourceVersion=0')
    expect(await widgets.json()).toMatchObject({ items: [{ status: { ready: true } }] })
  })

  it('loads every object and field of its dump', async () => {
    expectWarning('webhooks are disabled')
    const server = start({ emulatedVersion })
    await server.load(dump)
    expect(byName(await server.dump())).toMatchObject(byName(dump))
  })
})

describe('schedules', () => {
  const replay = (only: string) => explore({ ...fragileProgram(), schedules: { only } })

  it.each(ofAllReleases<{ schedule: string; failure: string }>('schedules.jsonl'))(
    '$schedule reproduces its failure',
    async ({ schedule, failure }) => {
      await expect(replay(schedule)).rejects.toThrow(failure)
    },
  )

  it.each(['fresh', 'stale pods', 'restart', 'tooOld', 'unanswered', 'watchEnd', 'slow 11 ms', 'other a user'])(
    'still accept the event %s',
    (event) => expect(() => start().control.schedule(`1 stale, 2 ${event}`, { 'a user': () => {} })).not.toThrow(),
  )

  it('are printed and read with a format version', async () => {
    await expect(replay('v1: 1 stale')).rejects.toThrow(/201,404[^]*only: 'v1: 1 stale'/)
  })

  it('of a later format are rejected', async () => {
    await expect(replay('v2: 1 stale')).rejects.toThrow('Unsupported schedule format v2')
  })
})

describe('lab links', () => {
  it.each(ofAllReleases<{ link: string; opens: object }>('lab-links.jsonl'))(
    'open $opens.scenario for $opens.client',
    ({ link, opens }) => {
      const opened = fromLink(link)
      expect(opened).toMatchObject(opens)
      expect(opened.linkError).toBeUndefined()
      expect(toLink(opened)).toMatch(/^\/v1\//)
      expect(fromLink(toLink(opened))).toEqual(opened)
    },
  )

  it.each(['/v1//fetch', '/unknown/fetch/%7B%7D'])('without a known scenario keep their default: %s', (link) => {
    expect(fromLink(link).scenario).toBe('write-then-list')
  })

  it('that are cut show an error, unless the rest is a whole link', () => {
    const link = toLink({ ...fromLink('/controller/fetch'), code: "log('ü')" })
    const prefixes = Array.from(link, (_, length) => link.slice(0, length))
    const whole = ['', '/', '/v1', '/v1/', '/v1/controller', '/v1/controller/', '/v1/controller/fetch']
    expect(prefixes.filter((prefix) => fromLink(prefix).linkError === undefined)).toEqual(whole)
  })

  it('of a later format show an error', () => {
    expect(fromLink('/v2/controller/fetch').linkError).toContain('Unsupported link format v2')
  })
})
