import { describe, expect, it } from 'vitest'
import { stubClient } from '../../../test/support/stubs/stub-client.ts'
import { portForwardPath } from './port-target.ts'

const READY = [{ type: 'Ready', status: 'True' }]
const SPEC = {
  containers: [
    {},
    {
      ports: [
        { name: 'dns', containerPort: 53, protocol: 'UDP' },
        { name: 'http', containerPort: 8080 },
      ],
    },
  ],
  initContainers: [{ ports: [{ name: 'metrics', containerPort: 9090 }] }],
}

function pod(name: string, status: object = {}, metadata: object = {}): object {
  return { metadata: { namespace: 'shop', name, ...metadata }, spec: SPEC, status: { phase: 'Running', ...status } }
}

/** Returns `pod:port`. */
async function resolve(resource: 'pods' | 'services', object: object, port: number | string, items = [pod('a')]) {
  const { kube } = stubClient(({ pathname }) => Response.json(pathname.endsWith('/pods') ? { items } : object))
  const path = await portForwardPath(kube.resource('v1', resource, { namespace: 'shop' }), 'web', port, undefined)
  return path.replace(/.*\/pods\/(.*)\/portforward\?ports=/, '$1:')
}

describe('a port of a pod', () => {
  it.each([
    [1234, 'web:1234'],
    ['http', 'web:8080'],
    ['metrics', 'web:9090'],
  ])('%j resolves to %s', async (port, target) => {
    expect(await resolve('pods', pod('web'), port)).toBe(target)
  })

  it.each([
    [pod('web'), 'dns', 'Pod shop/web has no TCP port named "dns"; use a declared name or a number'],
    [pod('web', { phase: 'Pending' }), 80, 'Pod shop/web is Pending; port-forward needs a running pod'],
  ])('is refused in case %#', async (object, port, message) => {
    await expect(resolve('pods', object, port)).rejects.toThrow(message)
  })
})

describe('a port of a Service', () => {
  const ports = [{ port: 53, protocol: 'UDP' }, { name: 'web', port: 80, targetPort: 'http' }, { port: 81 }]
  const service = (spec: object = {}): object => ({
    metadata: { namespace: 'shop', name: 'web' },
    spec: { selector: { app: 'web' }, ports, ...spec },
  })

  it.each([
    [80, {}, 'a:8080'],
    ['web', {}, 'a:8080'],
    [81, {}, 'a:81'],
    [80, { clusterIP: 'None' }, 'a:80'],
  ])('%j with %j resolves to %s', async (port, spec, target) => {
    expect(await resolve('services', service(spec), port)).toBe(target)
  })

  it('prefers a ready pod, then one that is not terminating', async () => {
    const conditions = [
      { type: 'Initialized', status: 'True' },
      { type: 'Ready', status: 'False' },
    ]
    const pods = [
      pod('terminating', { conditions: READY }, { deletionTimestamp: 'now' }),
      pod('starting', { conditions }),
      pod('ready', { conditions: READY }),
    ]
    const chosen = await Promise.all([3, 2, 1].map((count) => resolve('services', service(), 81, pods.slice(0, count))))
    expect(chosen).toEqual(['ready:81', 'starting:81', 'terminating:81'])
  })

  it.each([
    [53, {}, 'has no TCP port 53; it has 80 (web), 81'],
    [80, { ports: undefined }, 'has no TCP port 80; it has none'],
    [80, { selector: undefined }, 'has no selector; forward to a pod instead'],
    [80, {}, 'has no running pod with app=web; wait for one first'],
  ])('%j with %j is refused', async (port, spec, problem) => {
    await expect(resolve('services', service(spec), port, [])).rejects.toThrow(`Service shop/web ${problem}`)
  })
})
