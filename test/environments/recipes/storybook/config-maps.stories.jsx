import { Informer, KubeClient } from '@freshread/client'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { userEvent, within } from 'storybook/test'
import { check } from './checks.js'
import { ConfigMaps } from './config-maps.jsx'

let kube
let ended

export default {
  component: ConfigMaps,
  render: () => <ConfigMaps signal={ended.signal} />,
  /** Starts a new cluster for each story. */
  async beforeEach() {
    kube = await setupKubeServer()
    await kube.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'loaded' } })
    ended = new AbortController()
    return () => {
      ended.abort() // first, so that no retry outlives the server
      return kube.close()
    }
  },
}

/** The list shows the added ConfigMap, although the watch cache lags. */
export const Added = {
  async play({ canvasElement }) {
    const canvas = within(canvasElement)
    await canvas.findByText('loaded')
    kube.control.lag(200)
    await userEvent.click(canvas.getByRole('button', { name: 'Add' }))
    await canvas.findByText('added')
  },
}

export const Checked = {
  play: () => check({ setup: () => kube, KubeClient, Informer }),
}
