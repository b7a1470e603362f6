// Usage: node stale-read.js SCOPE, where SCOPE is `@freshread` or `freshread`
// Under cache lag, a plain resourceVersion=0 list misses a write and a session's list shows it.
import assert from 'node:assert/strict'

const [scope] = process.argv.slice(2)
const { FreshReadSession, wrapFetch } = await import(`${scope}/client/fetch`)
const url = process.env.FRESHREAD_URL
const configMaps = `${url}/api/v1/namespaces/default/configmaps`
const session = new FreshReadSession()
const sessionFetch = wrapFetch(fetch, session)

async function listNames(fetcher) {
  const { items } = await (await fetcher(`${configMaps}?resourceVersion=0`)).json()
  return items.map(({ metadata }) => metadata.name)
}

async function control(action) {
  const response = await fetch(`${url}/_freshread/${action}`, { method: 'POST' })
  assert.ok(response.ok, await response.text())
}

assert.deepEqual(await listNames(fetch), [])
await control('freeze')
await sessionFetch(configMaps, {
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ metadata: { name: 'settings' } }),
})
assert.deepEqual(await listNames(fetch), [], 'a plain list misses the write')
// The cache catches up only after the session has had to wait for it.
session.on('wait', () => control('thaw'))
assert.deepEqual(await listNames(sessionFetch), ['settings'], "a session's list shows the write")

assert.equal(
  (await fetch(`${url}/_freshread/`, { headers: { accept: 'text/html' } })).status,
  200,
  'the dashboard is served',
)
