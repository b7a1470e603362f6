import { rbacRules } from '@freshread/mock-server'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { allowWarning } from '../../../../test/setup/warnings.ts'
import { operatorCluster } from '../../test/support/clusters/operator-cluster.ts'
import { type Context, controllerOf, serveReplica } from '../../test/support/operator-replica.ts'
import { defineResource, operatorManifests } from '../extension.ts'
import type { KubeClient } from '../index.ts'

const names = { group: 'example.com', kind: 'Disk', plural: 'disks' }
const spec = z.object({ size: z.int() })
const same = (object: { spec: { size?: number | undefined } }) => ({ spec: object.spec })
const First = defineResource({ ...names, versions: { v1: { spec } } })
const Both = defineResource({
  ...names,
  storage: 'v2',
  versions: { v1: { spec, convert: { toStorage: same, fromStorage: same } }, v2: { spec } },
})
const Last = defineResource({ ...names, versions: { v2: { spec } } })

/** Starts an operator that uses `resource`, while v1 and v2 are stored. */
async function start(resource: { client(kube: KubeClient): unknown }, { status = 200 } = {}) {
  allowWarning('configures a webhook, but webhooks are disabled')
  const cluster = operatorCluster()
  const install = async (options: object) => {
    const manifests = operatorManifests({ name: 'op', namespace: 'ops', createNamespace: true, image: 'a', ...options })
    await cluster.run(
      cluster.admin.apply(
        manifests.find(({ kind }) => kind === 'CustomResourceDefinition')!,
        { fieldManager: 'test' },
      ),
    )
  }
  await install({ resources: [First] })
  await install({ resources: [Both], webhooks: [Both.conversionWebhook] })
  const process = cluster.connect()
  process.intercept = ({ url }) =>
    status !== 200 && url.includes('customresourcedefinitions')
      ? Response.json({ kind: 'Status', code: status, message: 'no' }, { status })
      : undefined
  const controllers = (context: Context) => {
    resource.client(context.kube)
    return [controllerOf(context)]
  }
  const { get } = await serveReplica(
    cluster,
    { controllers },
    { ...process, kube: process.kube.with({ impersonate: { user: 'operator' } }) },
  )
  return { server: cluster.server, get, warnings: process.warnings }
}

test('says that a stored version is missing, and stays ready', async () => {
  const { get, warnings } = await start(Last)
  expect(warnings).toEqual([
    expect.stringMatching(/disks.example.com may still have objects stored as v1.*migrateStorage/),
  ])
  expect(await get('/readyz')).toBe('200 ok\n')
})

test('the check adds no rule to rbacRules', async () => {
  const { server } = await start(Last)
  const resources = rbacRules(server.journal, { user: 'operator' }).flatMap((rule) => rule.resources)
  expect(resources).not.toContain('customresourcedefinitions')
})

test('says that a stored version is unserved and has lost its conversion', async () => {
  allowWarning('Disk v1 is not served')
  const versions = { v1: { spec, served: false }, v2: { spec } }
  const { warnings } = await start(defineResource({ ...names, storage: 'v2', versions }))
  expect(warnings).toEqual([expect.stringMatching(/stored as v1, which has no conversion functions/)])
})

test.each([
  ['has every version', Both, 200, []],
  ['may not read its CRD', Last, 403, []],
  [
    'cannot read its CRD',
    Last,
    400,
    [expect.stringContaining('cannot check the stored versions of disks.example.com')],
  ],
])('is ready if it %s', async (_, resource, status, expected) => {
  const { get, warnings } = await start(resource, { status })
  expect(warnings).toEqual(expected)
  expect(await get('/readyz')).toBe('200 ok\n')
})
