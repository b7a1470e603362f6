import { createKubeServer } from '@freshread/mock-server'
import { kubeHandlers } from '@freshread/mock-server/msw'
import { userEvent, within } from 'storybook/test'
import { ConfigMaps } from './config-maps.jsx'

let kube

export default {
  component: ConfigMaps,
  /** With msw-storybook-addon, `msw` is its service worker; what it is told to use ends with the story. */
  async beforeEach({ msw }) {
    kube = createKubeServer()
    await kube.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'loaded' } })
    msw.use(...kubeHandlers(kube))
    return () => kube.close()
  },
}

export const Added = {
  async play({ canvasElement }) {
    const canvas = within(canvasElement)
    await canvas.findByText('loaded')
    kube.control.lag(200)
    await userEvent.click(canvas.getByRole('button', { name: 'Add' }))
    await canvas.findByText('added')
  },
}
