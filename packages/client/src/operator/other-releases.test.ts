import { expect, onTestFinished, test, vi } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { operatorCluster } from '../../test/support/clusters/operator-cluster.ts'
import { admissionReview } from '../../test/support/reviews.ts'
import { type Webhook, admissionWebhook, operatorManifests } from '../extension.ts'
import { resolveOperatorSettings } from './options.ts'
import { OtherReleases } from './other-releases.ts'

const HOST = 'policies.ops.svc:443'
const policy = (name: string, options: object = {}) =>
  admissionWebhook({
    for: { apiVersion: 'v1', resource: 'secrets' },
    name: `${name}.example.com`,
    validate() {},
    ...options,
  })
const mutating = { validate: undefined, mutate() {} }
const selecting = (tier: string) => ({ namespaceSelector: { matchLabels: { tier } } })

/** A replica with the webhooks `own`, under the configurations of another release. */
async function replica(own: Webhook[], registered: Webhook[]) {
  const { admin, run, connect } = operatorCluster()
  const register = async (webhooks: Webhook[]) => {
    const manifests = operatorManifests({ name: 'policies', namespace: 'ops', image: 'a', webhooks })
    for (const object of manifests) if ('webhooks' in object) await run(admin.apply(object, { fieldManager: 'test' }))
  }
  expectWarning('configures a webhook, but webhooks are disabled')
  await register(registered)
  const process = connect()
  const releases = new OtherReleases(
    resolveOperatorSettings({ name: 'lease', controllers: () => [], webhooks: own }),
    process.kube,
  )
  return { process, register, releases, at: (name: string) => run(releases.webhookAt(`/${name}.example.com`, HOST)) }
}

test('admits for a webhook that it lacks, and warns the user each time and the log once', async () => {
  const { at, process } = await replica([policy('a')], [policy('a'), policy('b')])
  await at('b')
  const body = JSON.stringify(admissionReview({ uid: 'u', object: {} }))
  const request = new Request('https://a.test', {
    method: 'POST',
    headers: { 'content-length': `${body.length}` },
    body,
  })
  const response = await (await at('b'))!.fetch(request, { onError() {} })
  expect(await response.json()).toMatchObject({
    response: { uid: 'u', allowed: true, warnings: [expect.stringContaining('b.example.com did not run')] },
  })
  expect(process.warnings).toEqual([expect.stringMatching(/b.example.com.* admits its requests unchecked/)])
})

test.each([{}, mutating, selecting('web')])('runs a renamed webhook with %o', async (options) => {
  const own = policy('old', options)
  const { at } = await replica([policy('same', options), own], [policy('same', options), policy('new', options)])
  expect(await at('new')).toBe(own)
})

test('runs each of two renamed webhooks', async () => {
  const own = [policy('a'), policy('b')]
  const { at } = await replica(own, [policy('c'), policy('d')])
  expect([await at('c'), await at('d')]).toEqual(own)
})

test.each<[string, Webhook]>([
  ['type', policy('old', mutating)],
  ['resource', policy('old', { for: { apiVersion: 'v1', resource: 'pods' } })],
])('does not mistake a webhook of another %s for the renamed one', async (_, own) => {
  const { at } = await replica([own], [policy('new')])
  expect((await at('new'))?.path).toBe('/new.example.com')
})

test.each<[string, Webhook[], Webhook[]]>([
  ['another selector', [policy('old', selecting('web'))], [policy('new', selecting('db'))]],
  ['other operations', [policy('old')], [policy('new', { operations: ['DELETE'] })]],
  ['two webhooks for one entry', [policy('a'), policy('b')], [policy('new')]],
  ['no entry', [policy('a')], [policy('a')]],
])('neither admits nor guesses with %s', async (_, own, registered) => {
  const { at } = await replica(own, registered)
  expect(await at('new')).toBeUndefined()
})

test('does not admit for a webhook that its own release registers', async () => {
  const webhooks = [policy('a'), policy('b')]
  const manifests = operatorManifests({ name: 'policies', namespace: 'ops', image: 'a', webhooks })
  const { env } = manifests.find((object) => object.kind === 'Deployment')!.spec!.template.spec!.containers[0]!
  for (const { name, value } of env!) vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())
  const { at } = await replica([policy('a')], [...webhooks, policy('c')])
  expect(await at('b')).toBeUndefined()
  expect(await at('c')).toBeDefined()
})

test('does not admit if it may not read its configurations', async () => {
  const { at, process } = await replica([policy('a')], [policy('a'), policy('b')])
  process.intercept = () => Response.json({ kind: 'Status', code: 403 }, { status: 403 })
  expect(await at('b')).toBeUndefined()
})

test('still runs a renamed webhook for the reviews that follow the removal of its entry', async () => {
  const own = policy('new')
  const { at, register } = await replica([own], [policy('old')])
  await at('old')
  await register([own])
  expect(await at('old')).toBe(own)
})

test('neither retries nor continues a lookup after the operator has stopped', async () => {
  const { at, process, releases } = await replica([policy('a')], [policy('a'), policy('b')])
  const intercept = vi.fn(() => {
    releases.stop()
    return Response.json({ kind: 'Status', code: 429 }, { status: 429, headers: { 'retry-after': '1' } })
  })
  process.intercept = intercept
  expect(await at('b')).toBeUndefined()
  expect(intercept).toHaveBeenCalledOnce()
  expect(process.warnings).toEqual([])
})
