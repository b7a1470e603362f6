import { describe, expect, it, onTestFinished } from 'vitest'
import { adapters } from '../../test/support/adapters.ts'
import { BASE, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import { after, setup } from '../../test/support/stubs/scripted-session.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const REFUSAL = /a DELETE of \w+ ends in "\/".* remove the slash/

describe('a DELETE', () => {
  it.each([
    `${MAPS}/`,
    `${MAPS}//`,
    `${MAPS}/.`,
    `${MAPS}/#a`,
    `${MAPS}/?propagationPolicy=Foreground`,
    `${MAPS}/?labelSelector=&fieldSelector=`,
    '/api/v1/nodes/',
    '/api/v1/persistentvolumes/',
    '/apis/apps/v1/namespaces/default/deployments/',
    '/apis/rbac.authorization.k8s.io/v1/clusterroles/',
    `/k8s/clusters/a${MAPS}/`,
  ])('of %s is refused', async (path) => {
    const { fetch, queries } = setup([{ body: {} }])
    await expect(fetch(BASE + path, { method: 'DELETE' })).rejects.toThrow(REFUSAL)
    expect(queries()).toEqual([])
  })

  it.each([
    MAPS,
    `${MAPS}?next=/`,
    `${MAPS}/a/`,
    `${MAPS}/?labelSelector=app%3Dweb`,
    `${MAPS}/?fieldSelector=metadata.name%3Da`,
    '/api/v1/namespaces/shop/',
    '/api/v1/namespaces/default/pods/web/proxy/items/',
    '/api/v1/cart/',
    '/api/v1/events/',
    '/api/v1/namespaces/default/carts/',
    '/api/v2/nodes/',
  ])('of %s is sent', async (path) => {
    const { fetch, clock } = setup([{ body: {} }])
    expect((await after(clock, 0, fetch(BASE + path, { method: 'DELETE' }))).status).toBe(200)
  })

  it('is sent to a server that the session does not list', async () => {
    const { fetch, clock } = setup([{ body: {} }], { servers: ['https://other.test'] })
    expect((await after(clock, 0, fetch(`${BASE}/api/v1/nodes/`, { method: 'DELETE' }))).status).toBe(200)
  })
})

it.each(adapters)('$name deletes nothing for an empty name', async ({ make, realMs }) => {
  const cluster = await startCluster()
  const subject = await make(cluster)
  onTestFinished(() => subject.close().then(cluster.close))
  const headers = { 'content-type': 'application/json' }
  await cluster.fetch(new Request(BASE + MAPS, { method: 'POST', headers, body: '{"metadata":{"name":"a"}}' }))
  const session = new FreshReadSession({ clock: cluster.clock })

  await expect(subject.call(session, { method: 'DELETE', path: `${MAPS}/` })).rejects.toThrow(REFUSAL)
  expect((await settle(cluster.clock, cluster.fetch(new Request(`${BASE}${MAPS}/a`)), realMs)).status).toBe(200)
})
