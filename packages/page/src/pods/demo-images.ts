import type { Images } from '@freshread/mock-server'

/** The playground's images. They start and stop slowly enough to watch. */
export const DEMO_IMAGES: Images = {
  async web({ setReady, sleep, untilStopped }) {
    setReady(false)
    await sleep(1000 + Math.random() * 2000)
    setReady(true)
    await untilStopped()
    await sleep(1000)
  },
  async 'web:crashing'({ setReady, sleep }) {
    setReady(false)
    await sleep(1000)
    return 1
  },
  'web:missing': { pullError: 'not found' },
}
