import { FreshReadSession, KubeClient } from '@freshread/client'
import { wrapFetch } from '@freshread/client/fetch'
import { createKubeServer, type KubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { setupKubeServer } from '@freshread/mock-server/msw'

const session: FreshReadSession = new FreshReadSession()
export const client: KubeClient = new KubeClient({ baseURL: 'https://any.cluster', session })
export const read: typeof fetch = wrapFetch(fetch, session) as typeof fetch
export const server: KubeServer = createKubeServer()
export const started: Promise<KubeServer>[] = [setupKubeServer(), serve().then((served) => served.server)]
