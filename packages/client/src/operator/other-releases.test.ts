import { expect, onTestFinished, test, vi } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { operatorCluster } from '../../test/support/clusters/operator-cluster.ts'
import { type Webhook, admissionWebhook, operatorManifests } from '../extension.ts'
import { resolveOperatorSettings } from './options.ts'
import { OtherReleases } from './other-releases.ts'

const OPERATOR = { name: 'policies', namespace: 'ops', createNamespace: false, image: 'a' }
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
    const manifests = operatorManifests({ ...OPERATOR, webhooks })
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

test.each([{}, mutating, { failurePolicy: 'Ignore' }])(
  'leaves a webhook that it lacks to the failurePolicy, and logs that once, with %o',
  async (options) => {
    const { at, process } = await replica([policy('a')], [policy('a'), policy('b', options)])
    await at('b')
    expect(await at('b')).toBeUndefined()
    expect(process.warnings).toEqual([expect.stringMatching(/b.example.com.* returns 404/)])
  },
)

test('runs a renamed webhook, but not for another that the same release adds', async () => {
  const own = policy('old')
  const { at } = await replica([own], [policy('new'), policy('added')])
  expect(await at('new')).toBe(own)
  expect(await at('added')).toBeUndefined()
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
  expect(await at('new')).toBeUndefined()
})

test.each<[string, Webhook[], Webhook[]]>([
  ['another selector', [policy('old', selecting('web'))], [policy('new', selecting('db'))]],
  ['other operations', [policy('old')], [policy('new', { operations: ['DELETE'] })]],
  ['two webhooks for one entry', [policy('a'), policy('b')], [policy('new')]],
  ['no entry', [policy('a')], [policy('a')]],
])('does not guess with %s', async (_, own, registered) => {
  const { at } = await replica(own, registered)
  expect(await at('new')).toBeUndefined()
})

test('runs no other webhook for one that its own release registers', async () => {
  const webhooks = [policy('a'), policy('b')]
  const manifests = operatorManifests({ ...OPERATOR, webhooks })
  const { env } = manifests.find((object) => object.kind === 'Deployment')!.spec!.template.spec!.containers[0]!
  for (const { name, value } of env!) vi.stubEnv(name, value)
  onTestFinished(() => void vi.unstubAllEnvs())
  const { at } = await replica([policy('a'), policy('c')], webhooks)
  expect(await at('b')).toBeUndefined()
})

test('finds no renamed webhook if it may not read its configurations', async () => {
  const { at, process } = await replica([policy('a')], [policy('b')])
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
