import type { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import {
  configMap,
  namespace,
  setUpDeployment,
  widget,
  widgetCrd,
} from '../../../test/support/clusters/deploy-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { deleteManifests } from './delete-manifests.ts'

const [A, B] = [configMap('a'), configMap('b')]
const HELD = configMap('held', { finalizers: ['example.com/hold'] })
const namesOf = (objects: KubeObject[]) => objects.map(({ metadata }) => metadata!.name)

async function setUp(objects: KubeObject[]) {
  const world = setUpDeployment()
  await world.run(world.other.apply(objects, { fieldManager: 'test' }))
  return { ...world, maps: world.other.resource('v1', 'configmaps', { namespace: 'default' }) }
}

it('deletes in the reverse order of apply', async () => {
  const input = [A, namespace('x'), widget(), widgetCrd(), B]
  const { kube, run, writes } = await setUp(input)
  const deleted = await run(deleteManifests(kube, input))
  expect(namesOf(deleted)).toEqual(['b', 'w', 'a', 'widgets.example.com', 'x'])
  expect(writes().map((line) => line.split('/').at(-1))).toEqual(namesOf(deleted))
})

it('can be repeated after the CRD is gone', async () => {
  const input = [A, widget(), widgetCrd()]
  const { kube, run } = await setUp(input)
  await run(deleteManifests(kube, input, { wait: true }))
  expect(await run(deleteManifests(kube, input, { wait: true }))).toEqual([])
})

it('reports a version that is not served, because the object may exist', async () => {
  const { kube, failure } = await setUp([widgetCrd(), widget()])
  expect(await failure(deleteManifests(kube, widget('v2')))).toMatchObject({ errors: [{ code: 404 }] })
})

it('deletes the other objects if one fails', async () => {
  const { kube, failure, before, stored } = await setUp([A, B])
  before(/^DELETE .*\/b/, () => statusResponse(403))
  const error = await failure(deleteManifests(kube, [A, B]))
  expect(error.message).toMatch(/^1 of 2 objects were not deleted\n2\. ConfigMap b/)
  expect(await stored('configmaps', 'a')).toBeUndefined()
})

it.each([
  [{}, { propagationPolicy: 'Background' }],
  [
    { propagationPolicy: 'Orphan', gracePeriodSeconds: 0 },
    { propagationPolicy: 'Orphan', gracePeriodSeconds: 0 },
  ],
] as const)('sends the options %j as %j', async (options, expected) => {
  const { kube, run, before } = await setUp([A])
  let body: unknown
  before(/^DELETE/, async (request) => void (body = await request.clone().json()))
  await run(deleteManifests(kube, A, options))
  expect(body).toMatchObject(expected)
})

it('uses the option namespace', async () => {
  const { kube, run, writes } = await setUp([A])
  await run(deleteManifests(kube, A, { namespace: 'x' }))
  expect(writes()).toEqual(['DELETE /api/v1/namespaces/x/configmaps/a'])
})

it('neither deletes nor waits with dryRun', async () => {
  const { kube, run, stored } = await setUp([A])
  expect(namesOf(await run(deleteManifests(kube, A, { dryRun: 'All', wait: true })))).toEqual(['a'])
  expect(await stored('configmaps', 'a')).toBeDefined()
})

it('waits for a finalizer, but not for a replacement', async () => {
  const { kube, run, before, maps, sent } = await setUp([HELD])
  before(/^GET .*held/, () => {}, 2)
  before(/^GET .*held/, async () => {
    await maps.patch('held', { metadata: { finalizers: null } })
    await maps.create(HELD)
  })
  await run(deleteManifests(kube, HELD, { wait: true }))
  expect(sent.filter((line) => /^GET .*held/.test(line))).toHaveLength(3)
})

it('names the object and its finalizers when the wait times out', async () => {
  const { kube, failure } = await setUp([HELD])
  expect(await failure(deleteManifests(kube, HELD, { wait: true, timeoutMs: 5000 }))).toMatchObject({
    name: 'TimeoutError',
    message: 'Timed out after 5000 ms waiting for ConfigMap default/held to be deleted (finalizers: example.com/hold)',
  })
})

it('ends the wait when the signal aborts', async () => {
  const { kube, failure, before } = await setUp([HELD])
  const controller = new AbortController()
  before(/^GET .*held/, () => controller.abort('stop'))
  expect(await failure(deleteManifests(kube, HELD, { wait: true, signal: controller.signal }))).toBe('stop')
})

it.each([
  ['a misspelled option', A, { dryrun: 'All' }, 'did you mean "dryRun"'],
  ['an invalid dryRun', A, { dryRun: true }, 'must be "All"'],
  ['an invalid document', [A, { kind: 'Pod' }], {}, 'deleteManifests: document 2'],
])('sends nothing for %s', async (_, input, options, message) => {
  const { kube, failure, sent } = setUpDeployment()
  expect((await failure(deleteManifests(kube, input as never, options as never))).message).toContain(message)
  expect(sent).toEqual([])
})

it('stops waiting as soon as the session closes', async () => {
  const { kube, run, before } = await setUp([HELD])
  const clock = kube.session.options.clock as FakeClock
  const polled = new Promise<void>((resolve) => before(/^GET .*\/held/, () => void resolve()))
  let failure: unknown
  deleteManifests(kube, HELD, { wait: true }).catch((error: unknown) => (failure = error))
  await run(polled)
  await clock.step(2000)
  await kube.session.close()
  await clock.step(0)
  expect(failure).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
})
