import { KubeConfig } from '@kubernetes/client-node'
import { describe, expect, it, vi } from 'vitest'
import { KubeClient } from '../api/kube-client.ts'
import { settingsOf } from '../api/transport/transport.ts'
import { makeKubeClient } from '../integrations/client-node/connect.ts'
import { freshReadToken } from '../integrations/middleware/token-middleware.ts'
import { connect } from '../node/connect.ts'
import { waitsForLateEvents } from './dated-defaults.ts'
import { FreshReadSession } from './fresh-read-session.ts'

const defaults = '2027-01'
const baseURL = 'https://cluster.test'
const FLAGS = { resilient: true, fallback: 'wait', orderWrites: true } as const

function kubeConfig() {
  const config = new KubeConfig()
  config.loadFromClusterAndUser({ name: 'test', server: baseURL, skipTLSVerify: false }, { name: 'jane' })
  return config
}

const CLIENTS = {
  KubeClient: (options) => new KubeClient({ baseURL, ...options }),
  connect: (options) => connect({ server: baseURL, ...options }),
  makeKubeClient: (options) => makeKubeClient(kubeConfig(), options),
} satisfies Record<string, (options: object) => KubeClient>

it('defaults: 2027-01 stands for resilient, fallback: wait and orderWrites, and for no other option', () => {
  const { defaults: date, ...options } = new FreshReadSession({ defaults }).options
  expect(date).toBe(defaults)
  expect(options).toEqual({ ...new FreshReadSession(FLAGS).options })
})

it('an option wins over the date, unless it is undefined', () => {
  const { options } = new FreshReadSession({ fallback: 'unpin', defaults, orderWrites: undefined as never })
  expect(options).toMatchObject({ resilient: true, fallback: 'unpin', orderWrites: true })
})

it.each(['2028-01', '2027-1', 'constructor', '', true])('defaults: %j throws, and lists the known dates', (date) => {
  const options = { defaults: date as never }
  const message = 'option "defaults" must be "2027-01"'
  expect(() => new FreshReadSession(options)).toThrow(message)
  expect(() => freshReadToken(options)).toThrow(message)
  for (const create of Object.values(CLIENTS)) expect(() => create(options)).toThrow(message)
})

it('a request with defaults fails unsent, and the error says where the option belongs', async () => {
  const fetch = vi.fn()
  const kube = new KubeClient({ baseURL, defaults, fetch })
  const options = { defaults } as never
  const message = 'unknown option "defaults"; pass it to connect(), new KubeClient() or new FreshReadSession()'
  await expect(kube.resource('v1', 'nodes').get('a', options)).rejects.toThrow(message)
  await expect(kube.session.fetch(`${baseURL}/api/v1/nodes`, { freshRead: options })).rejects.toThrow(message)
  expect(fetch).not.toHaveBeenCalled()
})

describe.each(Object.entries(CLIENTS))('%s', (_, create) => {
  it('passes the date to the session that it creates', () => {
    expect(create({ defaults }).session.options).toMatchObject({ defaults, ...FLAGS })
  })

  it('lets its own options win over the date', () => {
    const kube = create({ defaults, resilient: false, pinTimeoutMs: 7 })
    expect(settingsOf(kube)).toMatchObject({ waitForServerMs: 0, pinTimeoutMs: 7, orderWrites: true })
    expect(kube.session.options.waitForServerMs).toBe(0)
  })

  it('throws for a date beside a session without it', () => {
    expect(() => create({ defaults, session: new FreshReadSession(FLAGS) })).toThrow(
      "create that with new FreshReadSession({ defaults: '2027-01' })",
    )
  })

  it('accepts a date beside a session with the same date', () => {
    const session = new FreshReadSession({ defaults })
    expect(create({ defaults, session }).session).toBe(session)
  })
})

describe("a derived client's new session", () => {
  const derive = (parent: object, own: object = {}) =>
    settingsOf(
      new KubeClient({ baseURL, session: new FreshReadSession(parent) }).with({ session: new FreshReadSession(own) }),
    )

  it('inherits all that the date stands for', () => {
    expect(derive({ defaults })).toMatchObject({ ...FLAGS, waitForServerMs: 60_000, plainReads: 'keep' })
    expect(waitsForLateEvents(derive({ defaults }))).toBe(true)
  })

  it("inherits the parent's values where they differ from the date", () => {
    const options = { fallback: 'unpin', orderWrites: false, waitForServerMs: 0 }
    expect(derive({ defaults, ...options })).toMatchObject(options)
    expect(waitsForLateEvents(derive({ defaults, ...options }))).toBe(false)
  })

  it("inherits the parent's waitForServerMs even if it has the date itself", () => {
    expect(derive({ defaults, waitForServerMs: 0 }, { defaults }).waitForServerMs).toBe(0)
  })

  it('keeps the options that it sets', () => {
    const own = { fallback: 'unpin', orderWrites: false, waitForServerMs: 7 }
    expect(derive({ defaults, waitForServerMs: 0 }, own)).toMatchObject(own)
    expect(derive({ defaults }, { resilient: false }).waitForServerMs).toBe(0)
  })

  it('inherits neither fallback nor waitForServerMs from a parent without a date', () => {
    const settings = derive({ ...FLAGS, waitForServerMs: 7 })
    expect(settings).toMatchObject({ ...FLAGS, fallback: 'unpin', waitForServerMs: 60_000 })
  })
})

it('the three flags without a date do not make views wait for late events', () => {
  const kube = new KubeClient({ baseURL, session: new FreshReadSession(FLAGS) })
  expect(waitsForLateEvents(settingsOf(kube))).toBe(false)
})

describe('freshReadToken', () => {
  it("passes the date to each request's session, and shares one retry budget", async () => {
    const withSession = freshReadToken({ defaults })
    const sessions: FreshReadSession[] = []
    const handle = () => withSession(new Request('https://app.test'), (each) => (sessions.push(each), new Response()))
    await handle()
    await handle()
    expect(sessions[0]!.options).toMatchObject({ defaults, ...FLAGS })
    expect(sessions[1]!.options.retryBudget).toBe(sessions[0]!.options.retryBudget)
  })

  it('throws at once for a date beside sessions without it', () => {
    expect(() => freshReadToken({ defaults, session: () => new FreshReadSession() })).toThrow('cannot change')
    expect(() => freshReadToken({ defaults, session: () => new FreshReadSession({ defaults }) })).not.toThrow()
  })
})
