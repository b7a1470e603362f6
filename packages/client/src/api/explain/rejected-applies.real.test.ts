import { afterAll, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { outcomeOf } from '../../../test/support/stubs/switchable-server.ts'
import { diffManifests, mayHaveBeenApplied } from '../../index.ts'

const server = startTableServer()
afterAll(() => server.close())

const metadata = () => ({ name: `a${crypto.randomUUID().slice(0, 8)}`, namespace: 'default' })

it.each([
  { apiVersion: 'v1', kind: 'ConfigMap', data: { PORT: 8080 } },
  { apiVersion: 'v1', kind: 'ResourceQuota', spec: { hard: { memory: '1GB' } } },
  { apiVersion: 'v1', kind: 'Secret', data: { key: 'not base64' } },
  { apiVersion: 'apps/v1', kind: 'Deployment', spec: { replica: 1 } },
])('an apply of a $kind that does not fit the schema fails at once, and for certain', async (content) => {
  const kube = server.client()
  const object = { ...content, metadata: metadata() }
  const error = await outcomeOf(kube.apply(object, { fieldManager: 'test', idempotent: true }))
  expect(error.message).not.toContain('may have taken effect')
  expect(error.failures[0].error.code).toBe(500)
  expect(mayHaveBeenApplied(error.failures[0].error)).toBe(false)
  await outcomeOf(diffManifests(kube, [object], { fieldManager: 'test' }))
  expect(kube.session.stats()).toMatchObject({ retry: 0, write: 0 })
})

it('such an apply is still retried in a group that a CRD could have', async () => {
  const kube = server.client({ random: () => 0 })
  const controller = new AbortController()
  kube.session.on('wait', () => controller.abort())
  const policies = kube.resource('networking.k8s.io/v1', 'networkpolicies', { namespace: 'default' })
  const object = { metadata: metadata(), spek: {} }
  const error = await outcomeOf(
    policies.apply(object, { fieldManager: 'test', idempotent: true, signal: controller.signal }),
  )
  expect(kube.session.stats().wait).toBe(1)
  expect(mayHaveBeenApplied(error)).toBe(false)
})

async function workloadOf(kind: string, field: string) {
  const resource = await server.client().kind('apps/v1', kind, { namespace: 'default' })
  const labels = { app: 'web' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } }
  const base = { metadata: metadata(), spec: { selector: { matchLabels: labels }, template } }
  const apply = (strategy?: object) =>
    outcomeOf(
      resource.apply({ ...base, spec: { ...base.spec, [field]: strategy } } as typeof base, {
        fieldManager: 'test',
        force: true,
      }),
    )
  return { resource, base, apply }
}

it.each([
  ['Deployment', 'strategy', 'Recreate', { maxSurge: '25%', maxUnavailable: '25%' }],
  ['StatefulSet', 'updateStrategy', 'OnDelete', { partition: 0 }],
])("the remedy for a %s's defaulted %s leads to %s", async (kind, field, type, rollingUpdate) => {
  const { apply } = await workloadOf(kind, field)
  await apply()
  expect((await apply({ type })).message).toContain('Apply once with "type: RollingUpdate"')
  expect((await apply({ type, rollingUpdate })).message).not.toContain('Apply once')
  await apply({ type: 'RollingUpdate', rollingUpdate })
  expect((await apply({ type })).spec[field]).toEqual({ type })
  expect((await apply()).spec[field].type).toBe('RollingUpdate')
})

it.each([
  ['Deployment', 'strategy', 'Recreate', { maxSurge: 1, maxUnavailable: 0 }],
  ['StatefulSet', 'updateStrategy', 'OnDelete', { partition: 1, maxUnavailable: 2 }],
])('the remedy also covers a %s whose creator owns its %s', async (kind, field, type, rollingUpdate) => {
  const { resource, base, apply } = await workloadOf(kind, field)
  await resource.create(base, { fieldManager: 'creator' })
  expect((await apply({ type })).message).toContain('pass "force" and change each of its stored values')
  await apply({ type: 'RollingUpdate', rollingUpdate })
  expect((await apply({ type })).spec[field]).toEqual({ type })
})
