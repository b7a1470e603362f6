import { KubeClient } from '@freshread/client'

const baseURL = new URLSearchParams(location.search).get('cluster')
const maps = new KubeClient({ baseURL }).resource('v1', 'configmaps', { namespace: 'default' })

async function show() {
  const { items } = await maps.list({ resourceVersion: '0' }).all()
  const lines = items.map(({ metadata }) => Object.assign(document.createElement('li'), { textContent: metadata.name }))
  document.querySelector('ul').replaceChildren(...lines)
}

document.querySelector('button').addEventListener('click', async () => {
  await maps.create({ metadata: { name: 'from-the-page' } })
  await show()
})
await show()
