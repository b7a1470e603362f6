import assert from 'node:assert'
import test from 'node:test'
import { Informer, KubeClient } from '@freshread/client'
import { serve } from '@freshread/mock-server/http'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { addNote, renderPage } from './app.js'
import { check } from './checks.js'

/** Fakes the cookie store that a server framework provides for one browser. */
function browser() {
  const kept = new Map()
  return {
    get: (name) => kept.get(name),
    set: (name, value) => kept.set(name, { name, value }),
  }
}

test('the page after a write shows it, though the cache lags', async () => {
  const kube = await setupKubeServer()
  kube.control.lag(300)
  const writer = browser()
  await addNote(writer, 'buy milk')
  assert.equal(await renderPage(browser()), '<ul></ul>')
  assert.equal(await renderPage(writer), '<ul><li>buy milk</li></ul>')
  await kube.close()
})

test('FreshRead', () => check({ setup: setupKubeServer, serve, KubeClient, Informer }))
