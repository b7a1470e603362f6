import { useConnection } from '@freshread/client/react'
import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { Deployments } from './deployments.tsx'
import { cache, deployments } from './kube.ts'
import { Pods } from './pods.tsx'

function Connection() {
  const { connection } = useConnection(cache.of(deployments))
  return <p role="status">Connection: {connection}</p>
}

createRoot(document.getElementById('root')!).render(
  <StrictMode>
    <QueryClientProvider client={new QueryClient()}>
      <Connection />
      <Deployments />
      <Pods />
    </QueryClientProvider>
  </StrictMode>,
)
