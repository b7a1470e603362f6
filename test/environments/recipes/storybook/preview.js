// Copy this to .storybook/preview.js.
import { createKubeServer } from '@freshread/mock-server'
import { blockRealClusters, kubeHandlers } from '@freshread/mock-server/msw'
import { http, HttpResponse } from 'msw'
import { mswLoader } from 'msw-storybook-addon/csf3'
import { setupWorker } from 'msw/browser'

const handlers = [http.get('/api/v1/users', () => HttpResponse.json([]))]

// One server for all stories: its versions keep increasing across reset(), so a shared client never stalls.
const kube = createKubeServer()

async function startWorker() {
  await blockRealClusters()
  const worker = setupWorker(...handlers, ...kubeHandlers(kube))
  await worker.start({ quiet: true })
  return worker
}

export default {
  loaders: [mswLoader(startWorker)],
  async beforeEach(context) {
    context.kube = kube
    // Skip the reset on a docs page, which shows several stories at once.
    if (context.viewMode !== 'docs') await kube.reset()
  },
}
