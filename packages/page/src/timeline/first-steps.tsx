import type { JSX } from 'preact'
import { usePage } from '../page.ts'
import { Kubectl } from '../ui/kubectl.tsx'

/** Takes the place of the chart until there is a read to draw. */
export function FirstSteps(): JSX.Element {
  const page = usePage()
  const sendSamples = (): void => {
    page.toggleSamples()
    // In a narrow window, the chart appears below the tab's own content.
    requestAnimationFrame(() => document.querySelector('.timeline')?.scrollIntoView({ block: 'nearest' }))
  }
  return (
    <section class="first-steps" aria-labelledby="first-steps-title">
      <h2 id="first-steps-title">Get started</h2>
      <p>
        Point your app or kubectl at this mock API server, and read some objects. A chart here then shows whether each
        read was fresh or stale.
      </p>
      <div class="tools">
        <Kubectl args="get namespaces" />
        <button type="button" class="primary" onClick={sendSamples}>
          Send sample requests
        </button>
      </div>
    </section>
  )
}
