import { userEvent, within } from 'storybook/test'
import { ConfigMaps } from './config-maps.jsx'

let ended

export default {
  component: ConfigMaps,
  render: () => <ConfigMaps signal={ended.signal} />,
  /** `kube` comes from preview.js. */
  async beforeEach({ kube }) {
    await kube.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'loaded' } })
    ended = new AbortController()
    return () => ended.abort() // so that no retry reaches the next story
  },
}

export const Added = {
  async play({ canvasElement, kube }) {
    const canvas = within(canvasElement)
    await canvas.findByText('loaded')
    kube.control.lag(200)
    await userEvent.click(canvas.getByRole('button', { name: 'Add' }))
    await canvas.findByText('added')
  },
}

/** The component's client remembers the first story's write. */
export const AddedAgain = { ...Added }
