// An action that writes, and the page that the browser is sent to after it; each may run in another process. `cookies` is
// what `await cookies()` of `next/headers` answers, or whatever your framework has in its place.
import { FreshReadSession, KubeClient } from '@freshread/client'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'

/** The cluster as this visitor has seen it. */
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
  // From the cache of whichever API server answers, but not from before what this visitor has written.
  const { items } = await notes.list({ labelSelector: 'app=notes', resourceVersion: '0' }).all()
  const lines = items.map(({ metadata, data }) => createElement('li', { key: metadata.uid }, data.text))
  return createElement('ul', null, lines)
}

export const renderPage = async (cookies) => renderToStaticMarkup(await Notes({ cookies }))
