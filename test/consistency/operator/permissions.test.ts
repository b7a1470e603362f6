// Runs the guide's operator under its own manifests, with and without each verb that they grant.
import { readFileSync } from 'node:fs'
import { FreshReadSession, type KubeCache, KubeClient, type SessionOptions, findCondition } from '@freshread/client'
import { runOperator } from '@freshread/client/node'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { expect, it, onTestFinished } from 'vitest'
import { settle } from '../../../packages/client/test/support/clusters/cluster.ts'
import { MANAGER, deploymentOf } from '../../../examples/controller/manifests.ts'
import { websiteController } from '../../../examples/controller/website-controller.ts'

const read = (file: string) => readFileSync(new URL(`../../../examples/controller/${file}`, import.meta.url), 'utf8')
const RBAC = read('rbac.yaml')
const RULE = /resources: \[(\S+)\], verbs: \[(.+)\]/g
const GRANTS = [...RBAC.matchAll(RULE)].flatMap(([, resource, verbs]) =>
  verbs!.split(', ').map((verb) => [verb, resource!] as const),
)
/** For these permissions, the error comes from an admission plugin, and is worded differently from RBAC's. */
const REFUSALS: Record<string, string> = {
  'update websites/finalizers': 'cannot set blockOwnerDeletion',
  'delete deployments': "cannot set an ownerRef on a resource you can't delete",
}

function without(verb: string, resource: string): string {
  return RBAC.replaceAll(RULE, (rule, granted: string, verbs: string) => {
    const others = verbs.split(', ').map((one) => (one === verb ? 'none' : one))
    return granted === resource ? `resources: [${resource}], verbs: [${others.join(', ')}]` : rule
  })
}

/** Creates, updates and deletes Websites under these RBAC rules, and returns what the operator did and reported. */
async function operate(rbac: string) {
  const clock = new FakeClock()
  const server = createKubeServer({
    clock,
    authorize: 'rbac',
    admissionPlugins: { OwnerReferencesPermissionEnforcement: true },
    tokens: { operator: { username: 'system:serviceaccount:ops:website-controller', groups: [] } },
  })
  onTestFinished(() => server.close())
  const reports: string[] = []
  const connect = (token: string, namespace: string, options?: SessionOptions) => {
    const warn = (message: string) => void reports.push(message)
    const session = new FreshReadSession({ ...options, clock, random: () => 0.5, warn })
    const headers = { authorization: `Bearer ${token}` }
    return new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, session, headers, namespace })
  }
  /** Steps the clock until the action has ended and the operator has reacted. */
  const step = async (action: Promise<unknown>): Promise<void> => {
    await settle(clock, action)
    await clock.step(500)
  }
  const admin = connect(server.adminToken, 'default')
  const websites = admin.resource('example.com/v1', 'websites', { namespace: 'default' })
  const deployments = admin.resource('apps/v1', 'deployments', { namespace: 'default' })
  const website = (name: string) => ({ metadata: { name, namespace: 'default' }, spec: { image: 'a', replicas: 0 } })
  await step(server.load([read('website.yaml'), read('namespace.yaml'), rbac, read('deployment.yaml')].join('---\n')))

  const stop = new AbortController()
  const context = Promise.withResolvers<{ kube: KubeClient; cache: KubeCache }>()
  const running = runOperator({
    name: MANAGER,
    client: connect('operator', 'ops'),
    signal: stop.signal,
    syncTimeoutMs: 3000,
    controllers({ kube, cache }) {
      context.resolve({ kube, cache })
      return [websiteController(kube, cache)]
    },
  }).catch((error: unknown) => void reports.push(String(error)))
  onTestFinished(() => {
    stop.abort()
    return step(running)
  })

  // Each rollout ends with the same Event, which is created once and then patched.
  const finishRollout = async (observedGeneration: number): Promise<void> => {
    const rollout = deployments.status.patch('docs', { status: { observedGeneration } })
    await step(rollout.catch(() => {}))
  }
  await step(websites.create(website('docs')))
  await finishRollout(1)
  // After a conflict, the cache asks the server for the object.
  for (const resource of ['deployments', 'websites']) {
    server.control.failNext({ status: 409, match: { verb: 'patch', resource } })
  }
  await step(websites.get('docs').then((stored) => websites.update({ ...stored, spec: { image: 'b', replicas: 0 } })))
  await finishRollout(2)
  await step(deployments.patch('docs', { spec: { paused: true } }).catch(() => {}))
  await finishRollout(3)
  // The operator takes over an existing Deployment.
  await step(deployments.create(deploymentOf(website('blog'))).then(() => websites.create(website('blog'))))
  await step(websites.delete('blog'))
  const refused = () => server.journal.entries().filter(({ status }) => status === 403)
  return { server, admin, reports, refused, step, ...(await context.promise) }
}

it("the guide's roles suffice, also for Events and the cache's fallbacks", async () => {
  const { server, kube, cache, reports, refused, step } = await operate(RBAC)
  const websites = kube.resource('example.com/v1', 'websites')
  server.control.freeze()
  await step(websites.in('default').patch('docs', { metadata: { labels: { read: 'back' } } }))
  const reading = cache.of(websites).get('docs', { namespace: 'default' })
  await step(reading)
  expect(await reading).toMatchObject({ metadata: { labels: { read: 'back' } } })
  server.control.thaw()
  expect(cache.stats().fromServer).toBe(1)
  expect(refused()).toEqual([])
  expect(reports).toEqual(Array.from({ length: 2 }, () => expect.stringContaining('injected fault')))
  expect((await server.dump('websites')).map((one) => findCondition(one, 'Ready'))).toMatchObject([
    { status: 'True', observedGeneration: 2 },
  ])
  const names = (await server.dump('configmaps')).map(({ metadata }) => metadata.name)
  expect(names.filter((name) => name?.startsWith('website.'))).toEqual(['website.default.docs'])
  expect(await server.dump('events')).toContainEqual(expect.objectContaining({ message: 'Serving b', count: 2 }))
})

it("the guide's pod meets the restricted Pod Security Standard of its namespace", async () => {
  const { admin } = await operate(RBAC)
  const { spec } = await admin.resource('apps/v1', 'deployments', { namespace: 'ops' }).get(MANAGER)
  const pods = admin.resource('v1', 'pods', { namespace: 'ops' })
  const pod = { metadata: { name: 'operator' }, spec: spec!.template.spec! }
  await expect(pods.create({ ...pod, spec: { ...pod.spec, securityContext: {} } })).rejects.toThrow('PodSecurity')
  await expect(pods.create(pod)).resolves.toMatchObject({ spec: { serviceAccountName: MANAGER } })
})

it('without get on Deployments, a lookup is refused and the cache lists instead', async () => {
  const { refused } = await operate(without('get', 'deployments'))
  expect(refused()).toMatchObject([{ verb: 'get', resource: 'deployments' }])
})

it.each(GRANTS.filter((grant) => grant.join() !== 'get,deployments'))(
  'the operator reports that it cannot %s %s',
  async (verb, resource) => {
    const { reports } = await operate(without(verb, resource))
    expect(reports.join('\n')).toContain(REFUSALS[`${verb} ${resource}`] ?? `cannot ${verb} resource "${resource}"`)
  },
)
