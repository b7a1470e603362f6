import { FreshReadSession } from 'freshread/client'
import { MemoryKV } from 'freshread/core'
import { createKubeServer } from 'freshread/mock-server'

export const session: FreshReadSession = new FreshReadSession()
createKubeServer({ storage: new MemoryKV() })
// @ts-expect-error `storage` would be `any` if the server's declarations could not resolve those of core.
createKubeServer({ storage: 1 })
