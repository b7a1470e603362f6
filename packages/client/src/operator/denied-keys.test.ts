import { describe, expect, it, vi } from 'vitest'
import { BASE } from '../../test/support/clusters/cluster.ts'
import { type Process, forbid, operatorCluster, secretsOf } from '../../test/support/clusters/operator-cluster.ts'
import { controllerOf, serveReplica, withOptions } from '../../test/support/operator-replica.ts'
import { KubeClient } from '../index.ts'

const unauthorized = () => Response.json({ kind: 'Status', code: 401, reason: 'Unauthorized' }, { status: 401 })
const child = { kind: 'Secret', metadata: { generateName: 'child-' } }

it('is ready within five seconds of a permission returning, and retries every key then', async () => {
  const cluster = operatorCluster()
  const { clock, server, connect, create } = cluster
  const process = connect()
  const reconcile = vi.fn(async () => void (await secretsOf(process.kube).create(child)))
  const reviews: unknown[] = []
  const review = async (request: Request) => {
    reviews.push((await request.json()).spec.resourceAttributes)
    return Response.json({ status: { allowed: false } })
  }
  const message = 'User "operator" cannot create resource "secrets" in API group "" in the namespace "default"'
  process.intercept = (request) => {
    if (request.url.includes('accessreviews')) return review(request)
    return request.url.includes('secrets') ? Response.json({ kind: 'Status', message }, { status: 403 }) : undefined
  }
  for (const name of ['a', 'b', 'c']) await create(name)
  const { get } = await serveReplica(cluster, withOptions({ reconcile, baseDelayMs: 600_000 }), process)
  await clock.step(30_000)
  expect(reconcile).toHaveBeenCalledTimes(3)
  const attributes = { verb: 'create', group: '', resource: 'secrets', subresource: '', namespace: 'default', name: '' }
  expect(reviews).toEqual(Array.from({ length: 6 }, () => attributes))
  expect(await get('/readyz')).toMatch(/^503 .*and 2 more/s)
  process.intercept = undefined
  await clock.step(5000)
  expect(await get('/readyz')).toBe('200 ok\n')
  expect(await server.dump('secrets')).toHaveLength(3)
})

describe.each([
  [401, (request: Request) => (request.url.includes('secrets') ? unauthorized() : undefined)],
  [403, (request: Request) => forbid('create', 'secrets')(request) ?? forbid('watch', 'secrets')(request)],
])('a %i', (_, refuse) => {
  const alwaysRefuse = async (request: Request) => refuse(request)!
  const tenantOf = ({ kube }: Process, fetch: (request: Request) => Promise<Response>, options = {}) =>
    new KubeClient({
      baseURL: 'https://tenant.test',
      ...options,
      session: kube.session,
      fetch: (url, init) => fetch(new Request(url, init)),
    })

  it.each<[string, number, (process: Process) => KubeClient]>([
    ['the operator', 503, ({ kube }) => kube],
    ['the operator in another namespace', 503, ({ kube }) => kube.with({ namespace: 'other' })],
    ['a second client of the operator', 503, (process) => tenantOf(process, alwaysRefuse, { baseURL: BASE })],
    [
      'a client with other credentials',
      200,
      (process) => tenantOf(process, alwaysRefuse, { baseURL: BASE, headers: { authorization: 'Bearer other' } }),
    ],
    ['an impersonated user', 200, ({ kube }) => kube.with({ impersonate: { user: 'jane' } })],
    ["a user's token", 200, ({ kube }) => kube.with({ token: 'jane' })],
    ["a tenant's cluster", 200, (process) => tenantOf(process, alwaysRefuse)],
  ])('in a reconcile, for %s, makes /readyz return %i', async (_who, status, clientOf) => {
    const cluster = operatorCluster()
    const process = cluster.connect()
    const reconcile = async () => void (await secretsOf(clientOf(process)).create(child))
    process.intercept = refuse
    await cluster.create('a')
    const { get } = await serveReplica(cluster, withOptions({ reconcile }), process)
    expect(process.warnings[0]).toContain('failed to reconcile')
    expect(await get('/readyz')).toMatch(new RegExp(`^${status}`))
  })

  it("for the watch of a tenant's cluster fails only /healthz", async () => {
    const cluster = operatorCluster()
    const { clock, server, connect } = cluster
    const process = connect()
    let isRefused = false
    const tenant = tenantOf(process, async (request) => (isRefused && refuse(request)) || server.fetch(request))
    const { get } = await serveReplica(
      cluster,
      { controllers: (context) => [controllerOf(context).owns(context.cache.of(secretsOf(tenant)))] },
      process,
    )
    isRefused = true
    server.control.dropWatches()
    await clock.step(3000)
    expect(await get('/healthz')).toMatch(/^503/)
    expect(await get('/readyz')).toMatch(/^200 ok\n.*the watch of secrets/)
  })
})

it.each([80, 100])("is ready within seconds of a watch's permission returning after %i s", async (seconds) => {
  const cluster = operatorCluster()
  const { clock, server } = cluster
  const process = cluster.connect()
  const { get } = await serveReplica(cluster, withOptions(), process)
  const allowReview = { allowed: false }
  const refuse = forbid('watch', 'configmaps')
  process.intercept = (request) => {
    if (request.url.includes('accessreviews')) return Response.json({ status: allowReview })
    return allowReview.allowed ? undefined : refuse(request)
  }
  server.control.dropWatches()
  await clock.step(seconds * 1000)
  expect(await get('/readyz')).toMatch(/^503/)
  allowReview.allowed = true
  await clock.step(6500)
  expect(await get('/readyz')).toBe('200 ok\n')
})
