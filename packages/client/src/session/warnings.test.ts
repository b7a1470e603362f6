import { expect, it, vi } from 'vitest'
import { KubeClient } from '../api/kube-client.ts'
import { freshReadToken } from '../integrations/middleware/token-middleware.ts'
import { FreshReadSession } from './fresh-read-session.ts'

/** A client whose server warns with the name of the object that is read. */
function clientOf(session: FreshReadSession, baseURL = 'https://warning.test'): KubeClient {
  const fetch = async (url: string): Promise<Response> =>
    Response.json({}, { headers: { warning: `299 - "${new URL(url).pathname.split('/').at(-1)}"` } })
  return new KubeClient({ baseURL, session, fetch })
}

const provoke = (kube: KubeClient, message: string): Promise<unknown> => kube.resource('v1', 'nodes').get(message)

it('logs each distinct warning once if there is no listener', async () => {
  const warn = vi.fn()
  const kube = clientOf(new FreshReadSession({ warn }))
  for (const message of ['a', 'b', 'a']) await provoke(kube, message)
  expect(warn.mock.calls).toEqual([['Kubernetes warning (get nodes): a'], ['Kubernetes warning (get nodes): b']])
})

it('logs nothing if there is a listener', async () => {
  const [warn, listener] = [vi.fn(), vi.fn()]
  await provoke(clientOf(new FreshReadSession({ warn }).on('warning', listener)), 'a')
  expect(listener).toHaveBeenCalledOnce()
  expect(warn).not.toHaveBeenCalled()
})

it('logs once to the console with a new session and client for each request', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  const message = crypto.randomUUID()
  for (const _ of [1, 2]) await provoke(clientOf(new FreshReadSession()), message)
  expect(warn).toHaveBeenCalledOnce()
})

it('logs once for derived clients, even if each session has its own warn function', async () => {
  const log = vi.fn()
  const kube = clientOf(new FreshReadSession())
  for (const _ of [1, 2])
    await provoke(kube.with({ session: new FreshReadSession({ warn: (text) => log(text) }) }), 'a')
  expect(log).toHaveBeenCalledOnce()
})

it('logs once for the sessions of the token middleware, even if each has its own warn function', async () => {
  const log = vi.fn()
  const withSession = freshReadToken({ session: () => new FreshReadSession({ warn: (text) => log(text) }) })
  for (const _ of [1, 2]) {
    await withSession(new Request('https://app.test'), async (session) =>
      Response.json(await provoke(clientOf(session), 'a')),
    )
  }
  expect(log).toHaveBeenCalledOnce()
})

it('logs again for another cluster', async () => {
  const warn = vi.fn()
  for (const baseURL of ['https://a.test', 'https://b.test'])
    await provoke(clientOf(new FreshReadSession({ warn }), baseURL), 'a')
  expect(warn).toHaveBeenCalledTimes(2)
})

it('logs again for an unrelated session with its own warn function', async () => {
  for (const warn of [vi.fn(), vi.fn()]) {
    await provoke(clientOf(new FreshReadSession({ warn })), 'a')
    expect(warn).toHaveBeenCalledOnce()
  }
})
