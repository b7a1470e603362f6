import { KubeClient } from '@freshread/client'
import { useEffect, useState } from 'react'

// In WebKit, MSW's worker would hold back an HTTP watch.
const client = new KubeClient({ baseURL: 'https://any.cluster', watchTransport: 'websocket' })
const maps = client.resource('v1', 'configmaps', { namespace: 'default' })

export function ConfigMaps() {
  const [items, setItems] = useState([])
  const show = async () => setItems((await maps.list({ resourceVersion: '0' }).all()).items)
  const add = async () => {
    await maps.create({ metadata: { name: 'added' } })
    await show()
  }
  useEffect(() => void show(), [])
  return (
    <>
      <button onClick={add}>Add</button>
      <ul>
        {items.map(({ metadata }) => (
          <li key={metadata.uid}>{metadata.name}</li>
        ))}
      </ul>
    </>
  )
}
