import test from 'node:test'
import { FreshReadSession, Informer, KubeClient } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { setupKubeServer } from '@freshread/mock-server/msw'
import axios from 'axios'
import { check } from './checks.js'

/** A client that sends its requests with an axios instance. */
class AxiosKubeClient extends KubeClient {
  constructor(options) {
    super({ ...options, axios: axios.create() })
  }
}

test('FreshRead', async () => {
  attachFreshRead(axios.create(), new FreshReadSession())
  await check({ setup: setupKubeServer, KubeClient: AxiosKubeClient, Informer })
})
