import { KubeClient } from '@freshread/client'
import { useEffect, useState } from 'react'

// In WebKit, MSW's worker would hold back an HTTP watch.
const client = new KubeClient({ baseURL: 'https://any.cluster', watchTransport: 'websocket' })
const maps = client.resource('v1', 'configmaps', { namespace: 'default' })

/** All stories share the client, so none can close it. `signal` ends a story's calls instead. */
export function ConfigMaps({ signal }) {
  const [items, setItems] = useState([])
  const show = async () => setItems((await maps.list({ resourceVersion: '0', signal }).all()).items)
  const add = async () => {
    await maps.create({ metadata: { name: 'added' } }, { signal })
    await show()
  }
  const ignoreAbort = (error) => {
    if (!signal.aborted) throw error
  }
  useEffect(() => void show().catch(ignoreAbort), [])
  return (
    <>
      <button onClick={() => add().catch(ignoreAbort)}>Add</button>
      <ul>
        {items.map(({ metadata }) => (
          <li key={metadata.uid}>{metadata.name}</li>
        ))}
      </ul>
    </>
  )
}
