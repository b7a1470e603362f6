import { Informer, KubeClient } from '@freshread/client'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { userEvent, within } from 'storybook/test'
import { check } from './checks.js'
import { ConfigMaps } from './config-maps.jsx'

let kube

export default {
  component: ConfigMaps,
  /** Starts a new cluster for each story. */
  async beforeEach() {
    kube = await setupKubeServer()
    await kube.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'loaded' } })
    return () => kube.close()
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
