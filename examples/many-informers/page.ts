// A dashboard with one informer per team. Open it with ?transport=fetch to see it exhaust the browser's connections.
import { Informer, KubeClient, matchLabels } from '@freshread/client'

const query = new URLSearchParams(location.search)
const kube = new KubeClient({
  baseURL: query.get('server')!,
  watchTransport: query.get('transport') === 'fetch' ? 'fetch' : 'websocket',
})
const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })

for (let team = 0; team < 20; team++) {
  const row = document.body.appendChild(document.createElement('p'))
  const informer = new Informer(configMaps, { labelSelector: matchLabels({ team: String(team) }) })
  const render = (): void => void (row.textContent = `Team ${team} has ${informer.store.size}`)
  informer.on('synced', render).on('add', render).on('delete', render).start()
}

const button = document.body.appendChild(document.createElement('button'))
button.textContent = 'Get the namespace'
button.addEventListener('click', async () => {
  const { metadata } = await kube.resource('v1', 'namespaces').get('default')
  button.textContent = `Namespace ${metadata.name}`
})
