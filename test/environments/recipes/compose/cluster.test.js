import assert from 'node:assert'
import test from 'node:test'

const cluster = process.env.FRESHREAD_URL
const maps = `${cluster}/api/v1/namespaces/default/configmaps`

test('a list from a frozen cache misses a write', async () => {
  const names = async (query) => {
    const { items } = await (await fetch(maps + query)).json()
    return items.map(({ metadata }) => metadata.name)
  }
  assert.ok((await names('')).includes('settings'))
  await fetch(`${cluster}/_freshread/freeze`, { method: 'POST' })
  const body = JSON.stringify({ metadata: { name: 'written' } })
  await fetch(maps, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
  assert.ok(!(await names('?resourceVersion=0')).includes('written'))
  await fetch(`${cluster}/_freshread/thaw`, { method: 'POST' })
  assert.ok((await names('')).includes('written'))
})
