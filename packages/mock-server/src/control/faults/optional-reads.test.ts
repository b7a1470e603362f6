import { FreshReadSession, KubeClient, podLogs, waitForRollout } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createKubeServer, type KubeServer } from '../../server/kube-server.ts'
import type { FaultMatch } from './request-fault.ts'
import { rbacRules } from '../journal/rbac-rules.ts'
import { deployment } from '../../../../../test/support/objects.ts'

const EVENTS = '/api/v1/namespaces/default/events'
const OPTIONAL = `${EVENTS}?limit=500&freshread=optional`

function start(options: Parameters<typeof createKubeServer>[0] = {}): KubeServer {
  const server = createKubeServer({ clock: new FakeClock(), ...options })
  onTestFinished(() => server.close())
  return server
}

describe('failNext', () => {
  it.each<FaultMatch | undefined>([undefined, {}, { method: 'GET' }, { verb: 'list', namespace: 'default' }])(
    'with the broad match %o does not fail a read that the client marks as optional',
    async (match) => {
      const server = start()
      server.control.failNext({ status: 500, ...(match && { match }) })
      expect((await server.fetch(OPTIONAL)).status).toBe(200)
      expect((await server.fetch(EVENTS)).status).toBe(500)
    },
  )

  it('with a responder function does not fail a read that the client marks as optional', async () => {
    const server = start()
    server.control.failNext(() => ({ status: 500, headers: {} }))
    expect((await server.fetch(OPTIONAL)).status).toBe(200)
  })

  it.each<FaultMatch>([{ resource: 'events' }, ({ path }) => path === EVENTS])(
    'with the specific match %o fails even a read that the client marks as optional',
    async (match) => {
      const server = start()
      server.control.failNext({ status: 500, match })
      expect((await server.fetch(OPTIONAL)).status).toBe(500)
    },
  )
})

it('fail() also fails reads that the client marks as optional', async () => {
  const server = start()
  server.control.fail({ status: 500 })
  expect((await server.fetch(OPTIONAL)).status).toBe(500)
})

it.each(['optional', 'probe'])('a schedule does not number a read with freshread=%s', async (mark) => {
  const server = start()
  server.control.schedule('1 unavailable')
  expect((await server.fetch(`${EVENTS}?limit=1&freshread=${mark}`)).status).toBe(200)
  expect((await server.fetch(EVENTS)).status).toBe(503)
})

describe("connect()'s check of a replica", () => {
  const MARK = 'limit=1&freshread=replica'
  const CHECK = `${EVENTS}?${MARK}`

  it.each([CHECK, `/api/v1/namespaces/default?${MARK}`])('%s bypasses faults and the journal', async (path) => {
    const server = start()
    server.control.fail({ status: 500 })
    server.control.latency(1000)
    expect((await server.fetch(path)).status).toBe(200)
    expect(server.journal.entries()).toEqual([])
  })

  it('needs no seat in a throttle', async () => {
    const server = start()
    server.control.throttle({ concurrency: 0 })
    expect((await server.fetch(CHECK)).status).toBe(200)
  })

  it.each([
    ['POST', CHECK],
    ['DELETE', CHECK],
    ['GET', `${CHECK}&watch=true`],
    ['GET', `/api/v1/namespaces/default/pods/a/log?${MARK}`],
    ['GET', `/version?${MARK}`],
  ])('cannot be imitated by %s %s', async (method, path) => {
    const server = start()
    server.control.fail({ status: 500, match: () => true })
    expect((await server.fetch(path, { method })).status).toBe(500)
    expect(server.journal.entries()).toHaveLength(1)
  })

  it.each([
    ['wrong', 401],
    ['bob', 403],
  ])('with the token %s gets %i, and is audited', async (token, code) => {
    const server = start({ audit: 'Metadata', authorize: 'rbac', tokens: { bob: { username: 'bob', groups: [] } } })
    const response = await server.fetch(CHECK, { headers: { authorization: `Bearer ${token}` } })
    expect(response.status).toBe(code)
    expect(server.audit.events().at(-1)).toMatchObject({ requestURI: CHECK, responseStatus: { code } })
  })
})

describe("FreshRead's client", () => {
  const namespace = { namespace: 'default' }
  const stalled = {
    ...deployment('web'),
    metadata: { name: 'web', generation: 1 },
    status: {
      observedGeneration: 1,
      conditions: [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }],
    },
  }

  /** Returns a client that injects a fault once its first request has a response. */
  function clientOf(server: KubeServer): KubeClient {
    const fetch = async (url: string, init: RequestInit): Promise<Response> => {
      const response = await server.fetch(url, init)
      if (server.journal.entries().length === 1) server.control.failNext({ status: 418 })
      return response
    }
    return new KubeClient({ baseURL: 'https://cluster.test', fetch, session: new FreshReadSession({ warn() {} }) })
  }

  it.each<[string, (kube: KubeClient) => Promise<unknown>]>([
    ['a failed rollout', (kube) => waitForRollout(kube.resource('apps/v1', 'deployments', namespace), 'web')],
    ['a missing namespace', (kube) => podLogs(kube.resource('v1', 'pods', { namespace: 'gone' }), 'a')],
    ['an unknown resource', (kube) => kube.resource('apps/v1', 'things', namespace).get('a')],
    ['a missing subresource', (kube) => kube.resource('v1', 'secrets', namespace).status.get('a')],
  ])('does not consume an injected fault with the extra reads that diagnose %s', async (_, call) => {
    const server = start()
    await server.load(stalled)
    await expect(call(clientOf(server))).rejects.toThrow()
    expect(server.journal.entries().length).toBeGreaterThan(1)
    expect((await server.fetch(EVENTS)).status).toBe(418)
  })

  it('gets a rule from rbacRules for its diagnostic read of the Namespace', async () => {
    const server = start()
    await expect(podLogs(clientOf(server).resource('v1', 'pods', namespace), 'a')).rejects.toThrow()
    expect(JSON.stringify(rbacRules(server.journal, { user: 'admin', namespace: 'default' }))).toContain('"namespaces"')
  })
})
