// The page in which Playwright's `mount` renders a component. Each test reloads the page, and so gets a new cluster.
import { Informer, KubeClient } from '@freshread/client'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { createRoot } from 'react-dom/client'
import { check } from './checks.js'
import { ConfigMaps } from './config-maps.jsx'

const stories = { ConfigMaps }
const root = createRoot(document.querySelector('#root'))
const starting = setupKubeServer()

window.mount = async ({ story, props }) => {
  window.kube = await starting
  await window.kube.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'loaded' } })
  const Story = stories[story]
  root.render(<Story {...props} />)
}
window.unmount = () => root.unmount()
window.check = () => check({ setup: () => starting, KubeClient, Informer })
