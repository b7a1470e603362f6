// The pod list, with a whole cluster simulated in the page.
import { KubeClient } from '@freshread/client'
import { createKubeServer } from '@freshread/mock-server'
import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { createRoot } from 'react-dom/client'
import { Pods } from './pods.tsx'

const server = createKubeServer({ cluster: true })
const kube = new KubeClient({ baseURL: location.origin, fetch: server.fetch })
createRoot(document.body.appendChild(document.createElement('div'))).render(
  <QueryClientProvider client={new QueryClient()}>
    <Pods kube={kube} />
  </QueryClientProvider>,
)
