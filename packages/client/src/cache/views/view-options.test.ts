import { describe, expect, it } from 'vitest'
import { stubClient } from '../../../test/support/stubs/stub-client.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { KubeCache } from './kube-cache.ts'
import { readAttributes } from './view-options.ts'

function setUp() {
  const { kube } = stubClient(() => expect.unreachable())
  return { kube, cache: new KubeCache(), pods: kube.resource('v1', 'pods') }
}

it.each([[['a', '']], [['a', 1]], ['a']])('refuses the namespaces %j', (namespaces) => {
  const { cache, pods } = setUp()
  expect(() => cache.of(pods, { namespaces: namespaces as string[] })).toThrow(
    /"namespaces" must be an array of namespace names, none of them empty/,
  )
})

it.each([
  [{ session: {} }, /"session" must be a FreshReadSession/],
  [{ as: {} }, /"as" must be a KubeClient/],
  [{ timeoutMs: '5' }, /"timeoutMs" must be a number of milliseconds/],
  [{ signal: {} }, /"signal" must be/],
  [{ labelSelector: {} }, /"labelSelector" must be a string/],
  [{ shardSelector: 1 }, /"shardSelector" must be a string/],
  [{ namespace: 'b' }, /does not include the namespace "b"; add it to the "namespaces" option/],
])('refuses a list with %j', async (options, message) => {
  const { cache, pods } = setUp()
  await expect(cache.of(pods, { namespaces: ['a'] }).list(options as object)).rejects.toThrow(message)
})

it('refuses a read for a user with another session', async () => {
  const { kube, cache, pods } = setUp()
  const options = { as: kube.with({ token: 'a' }), session: new FreshReadSession() }
  await expect(cache.of(pods).list(options)).rejects.toThrow('"as" and "session" name different sessions')
})

describe('the access review of a read', () => {
  const view = {
    resource: { apiVersion: 'apps/v1', name: 'deployments' },
    options: { labelSelector: 'app=web', fieldSelector: 'metadata.name!=a' },
  }
  const target = { group: 'apps', version: 'v1', resource: 'deployments', namespace: 'shop' }

  it('names the object of a get', () => {
    expect(readAttributes(view, { namespace: 'shop', name: 'b' })).toEqual({ ...target, verb: 'get', name: 'b' })
  })

  it.each([
    [undefined, 'app=web'],
    ['tier=db', 'app=web,tier=db'],
  ])("adds the list's selector %s to the view's", (labelSelector, combined) => {
    expect(readAttributes(view, { namespace: 'shop', name: '', labelSelector })).toEqual({
      ...target,
      verb: 'list',
      labelSelector: combined,
      fieldSelector: 'metadata.name!=a',
    })
  })
})
