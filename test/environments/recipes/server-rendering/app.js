// A server action that writes, and the page that the browser loads next. They may run in different processes. `cookies`
// is the result of `await cookies()` from `next/headers`, or your framework's equivalent.
import { FreshReadSession, KubeClient } from '@freshread/client'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'

/** Creates a client whose session is restored from the visitor's cookie. */
function clusterOf(cookies) {
  const session = new FreshReadSession()
  const seen = cookies.get('freshread')?.value
  if (seen) session.fromToken(seen)
  const kube = new KubeClient({ baseURL: 'https://any.cluster', session })
  return { session, notes: kube.resource('v1', 'configmaps', { namespace: 'default' }) }
}

export async function addNote(cookies, text) {
  const { session, notes } = clusterOf(cookies)
  await notes.create({ metadata: { generateName: 'note-', labels: { app: 'notes' } }, data: { text } })
  cookies.set('freshread', session.toToken(), { httpOnly: true, sameSite: 'lax', maxAge: 300 })
}

async function Notes({ cookies }) {
  const { notes } = clusterOf(cookies)
  // Any API server's watch cache may serve this list, but the result always includes the visitor's own writes.
  const { items } = await notes.list({ labelSelector: 'app=notes', resourceVersion: '0' }).all()
  const lines = items.map(({ metadata, data }) => createElement('li', { key: metadata.uid }, data.text))
  return createElement('ul', null, lines)
}

export const renderPage = async (cookies) => renderToStaticMarkup(await Notes({ cookies }))
