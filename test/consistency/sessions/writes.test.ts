import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { expect, it, onTestFinished } from 'vitest'
import { StorageHistory } from '../history/storage-history.ts'
import { type Client, clientOf } from './clients.ts'
import { BASE, Network, type NetworkFault } from './network.ts'
import { keyOf } from './requests.ts'
import { RunLog } from './run-log.ts'
import type { Target } from './script.ts'
import { User } from './user.ts'
import { write } from './writes.ts'

const target: Target = { resource: 'configmaps', namespace: 'default', name: 'a' }

/**
 * Checks one write whose client sends two requests, of which the first meets `fault`. Each is the write itself, or a
 * GET of the given path with the write's headers.
 */
async function checkWrite(
  how: 'create' | 'dry run',
  fault: NetworkFault,
  probes: { first?: string; second?: string } = {},
): Promise<User> {
  const clock = new FakeClock()
  const storage = new MemoryKV({ clock })
  const history = new StorageHistory()
  history.follow(storage)
  const server = createKubeServer({ clock, storage })
  onTestFinished(async () => {
    await server.close()
    await storage.close()
  })
  await server.ready()
  const log = new RunLog(clock)
  const network = new Network(clock, storage, [server], history, log)
  network.deliveries.push({ fault })
  const endpoint = { baseURL: BASE, clock, fetch: network.fetch }
  const plain = clientOf('fetch', endpoint)
  const client: Client = async (request) => {
    const send = (path?: string): ReturnType<Client> =>
      plain(path ? { ...request, method: 'GET', path, body: undefined } : request)
    await Promise.allSettled([send(probes.first)])
    return send(probes.second)
  }
  const user = new User('session', 'keep', client, network, log)
  await write(user, { do: 'write', who: 0, target, how, awaited: true }, new AbortController().signal, network, 1)
  return user
}

it.each(['lost', 'overloaded', 'bad gateway', 'gateway timeout', 'crashed after it'] as const)(
  'reports a write that is repeated after the fault: %s',
  async (fault) => {
    const { log } = await checkWrite('create', fault)
    expect(log.violations).toMatchObject([{ rule: 'monotonic writes' }])
  },
)

it('allows a write to be repeated after a refused connection', async () => {
  expect((await checkWrite('create', 'refused')).log.violations).toEqual([])
})

it('allows a dry run to be repeated after a lost response', async () => {
  expect((await checkWrite('dry run', 'lost')).log.violations).toEqual([])
})

it.each(['/api/v1/namespaces/default/configmaps/freshread-probe', '/readyz'])(
  'allows a write after a failed probe of %s',
  async (path) => {
    expect((await checkWrite('create', 'bad gateway', { first: path })).log.violations).toEqual([])
  },
)

it('requires later reads to reflect a lost write that a probe followed', async () => {
  const { floors } = await checkWrite('create', 'lost', { second: '/readyz' })
  expect(floors?.ofObject(keyOf(target))?.guarantee).toBe('read your writes')
})
