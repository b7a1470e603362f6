import { describe, expect, it } from 'vitest'
import { crd } from '../../../../../test/support/objects.ts'
import { setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { FreshReadSession, type ResourceClient, mayHaveBeenApplied } from '../../index.ts'
import { formatManifests } from '../../yaml.ts'

const MANAGER = { fieldManager: 'operator' }
const identity = { apiVersion: 'example.com/v1', kind: 'Database', metadata: { name: 'db' } }
const whole = { ...identity, spec: { size: 3 } }
const report = (phase: string) => ({ ...identity, status: { phase } })
const READ = /^GET .*\/databases\/db/

async function start(subresources: object = { status: {} }) {
  const setup = setUpDeployment()
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const definition = crd('Database', { versions: [{ name: 'v1', storage: true, schema, subresources }] })
  await setup.run(setup.other.apply(definition, MANAGER))
  const databases: ResourceClient = setup.kube.resource('example.com/v1', 'databases', { namespace: 'default' })
  return { ...setup, databases, current: () => setup.stored('databases', 'db') }
}
type Setup = Awaited<ReturnType<typeof start>>

describe("an apply of only a status by the spec's manager", () => {
  it.each<[string, (setup: Setup) => Promise<unknown>]>([
    ['apply', ({ databases }) => databases.apply(report('Running'), MANAGER)],
    ['an undefined spec', ({ databases }) => databases.apply({ ...report('Running'), spec: undefined } as {}, MANAGER)],
    ['patch', ({ databases }) => databases.patch('db', report('Running'), 'apply', MANAGER)],
    ['JSON text', ({ databases }) => databases.patch('db', JSON.stringify(report('Running')), 'apply', MANAGER)],
    ['YAML text', ({ databases }) => databases.patch('db', formatManifests([report('Running')]), 'apply', MANAGER)],
    ['an unset status', ({ databases }) => databases.apply({ ...identity, status: undefined } as {}, MANAGER)],
    ['kube.apply', ({ kube }) => kube.apply(report('Running'), MANAGER)],
  ])('is not sent through %s', async (_, write) => {
    const setup = await start()
    await setup.run(setup.other.apply(whole, MANAGER))
    const error = await setup.failure(write(setup))
    expect(error.message).toMatch(/would erase the "spec" of the manager "operator".*use status\.apply/)
    expect(setup.writes()).toEqual([])
  })

  it("leaves the old manager's fields alone in a takeover", async () => {
    const { run, other, databases, failure, current } = await start()
    await run(other.apply(whole, { fieldManager: 'helm' }))
    await failure(databases.apply(report('Running'), { ...MANAGER, takeOverFrom: ['helm'] }))
    expect(await current()).toMatchObject({ spec: whole.spec, metadata: { managedFields: [{ manager: 'helm' }] } })
  })

  it('is not sent if the read fails', async () => {
    const { databases, before, failure, writes } = await start()
    before(READ, () => statusResponse(400))
    expect(mayHaveBeenApplied(await failure(databases.apply(report('Running'), MANAGER)))).toBe(false)
    expect(writes()).toEqual([])
  })

  it('only warns if the read is forbidden', async () => {
    const { run, other, databases, before, warnings } = await start()
    await run(other.apply(whole, MANAGER))
    before(READ, () => statusResponse(403))
    await run(databases.apply(report('Running'), MANAGER))
    expect(warnings).toEqual([expect.stringContaining('the server ignored the status')])
  })
})

it('a kind without a spec is applied with only a status, also twice', async () => {
  const { run, databases, warnings } = await start({})
  await run(databases.apply(report('Starting'), MANAGER))
  expect(await run(databases.apply(report('Running'), MANAGER))).toMatchObject(report('Running'))
  expect(warnings).toEqual([])
})

it("another manager's apply of only a status keeps the spec", async () => {
  const { run, databases } = await start({})
  await run(databases.apply(whole, { fieldManager: 'deploy' }))
  expect(await run(databases.apply(report('Running'), MANAGER))).toMatchObject({ ...whole, ...report('Running') })
})

it('the later of two such applies wins, although the first read is slower', async () => {
  const { run, databases, before, current } = await start({})
  before(READ, () => statusResponse(429, { details: { retryAfterSeconds: 1 } }))
  await run(Promise.all(['Starting', 'Running'].map((phase) => databases.apply(report(phase), MANAGER))))
  expect(await current()).toMatchObject(report('Running'))
})

it.each<[string, (setup: Setup) => Promise<unknown>, object | undefined]>([
  ['a patch', ({ databases }) => databases.patch('db', { status: { phase: 'Newer' } }), report('Newer')],
  ['a whole apply', ({ databases }) => databases.apply(whole, MANAGER), whole],
  ['a delete', ({ databases }) => databases.delete('db'), undefined],
])('%s does not overtake such an apply', async (_, write, expected) => {
  const setup = await start({})
  const { run, databases, before, current } = setup
  await run(databases.apply(report('Starting'), MANAGER))
  before(READ, () => statusResponse(429, { details: { retryAfterSeconds: 1 } }))
  await run(Promise.all([databases.apply(report('Running'), MANAGER), write(setup)]))
  expect(await current()).toEqual(expected && expect.objectContaining({ ...expected, metadata: expect.anything() }))
})

it('sees the spec of an earlier apply that has not been awaited', async () => {
  const { run, databases, before, failure, current } = await start()
  before(/^PATCH/, () => statusResponse(429, { details: { retryAfterSeconds: 1 } }))
  const applied = databases.apply(whole, MANAGER)
  expect((await failure(databases.apply(report('Running'), MANAGER))).message).toContain('would erase the "spec"')
  await run(applied)
  expect(await current()).toMatchObject(whole)
})

it("is checked even if the session's servers omit its cluster", async () => {
  const managedFields = [{ manager: 'operator', operation: 'Apply', fieldsV1: { 'f:spec': {} } }]
  const session = new FreshReadSession({ servers: ['https://other'] })
  const { kube, requests } = stubClient(() => Response.json({ metadata: { managedFields } }), { session })
  const databases = kube.resource('example.com/v1', 'databases', { namespace: 'default' })
  await expect(databases.apply(report('Running'), MANAGER)).rejects.toThrow('would erase the "spec"')
  expect(requests.map(({ method }) => method)).not.toContain('PATCH')
})

it.each([whole, identity, { ...whole, status: {} }])('any other apply reads nothing (%#)', async (object) => {
  const { run, databases, sent } = await start()
  await run(databases.apply(object, MANAGER))
  expect(sent).toEqual([expect.stringMatching(/^PATCH/)])
})

it('sends the status as it was at the call', async () => {
  const { run, databases } = await start({})
  const object = report('Starting')
  const applied = databases.apply(object, MANAGER)
  object.status.phase = 'Changed'
  expect(await run(applied)).toMatchObject(report('Starting'))
})

it('has one deadline for the read and the write', async () => {
  const { databases, before, failure } = await start({})
  const throttle = () => statusResponse(429, { details: { retryAfterSeconds: 2 } })
  before(READ, throttle)
  before(/^PATCH/, throttle)
  const error = await failure(databases.apply(report('Running'), { ...MANAGER, timeoutMs: 4000 }))
  expect(error.message).toMatch(/429|Timed out/)
})

it('accepts a Namespace as kubectl prints it, with and without its empty spec', async () => {
  const { run, kube } = await start()
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' }, status: {} }
  await run(kube.apply({ ...namespace, spec: {} }, MANAGER))
  expect(await run(kube.apply(namespace, MANAGER))).toHaveLength(1)
})

describe("behind an earlier apply's read that hangs", () => {
  async function startBlocked() {
    const setup = await start({})
    const read = Promise.withResolvers<void>()
    setup.before(READ, () => read.promise)
    const first = setup.databases.apply(report('Starting'), { ...MANAGER, timeoutMs: 600_000 })
    return { ...setup, finish: () => (read.resolve(), setup.run(first)) }
  }

  it('keeps its own timeout, and sends nothing later', async () => {
    const { databases, failure, finish, writes } = await startBlocked()
    const error = await failure(databases.apply(report('Running'), { ...MANAGER, timeoutMs: 1000 }))
    expect(error.message).toContain('Timed out after 1000 ms')
    expect(mayHaveBeenApplied(error)).toBe(false)
    expect(await finish()).toMatchObject(report('Starting'))
    expect(writes()).toHaveLength(1)
  })

  it('keeps its own signal', async () => {
    const { databases, failure, finish, run } = await startBlocked()
    const controller = new AbortController()
    const second = databases.apply(report('Running'), { ...MANAGER, signal: controller.signal })
    await run(databases.list().all())
    controller.abort(new Error('stopped'))
    expect((await failure(second)).message).toBe('stopped')
    expect(await finish()).toMatchObject(report('Starting'))
  })
})
