import { KubeCache, KubeClient } from '@freshread/client'

const kube = new KubeClient({
  // A test stores the address of its mock server here.
  baseURL: sessionStorage.getItem('cluster') ?? location.origin,
  // Over HTTP/1.1, six watches or logs would block every other request.
  watchTransport: 'websocket',
  // A stalled watch cache then delays a read by a quarter of a second, instead of several seconds.
  waitForServerMs: 60_000,
  pinTimeoutMs: 250,
})

export const cache = new KubeCache()
export const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
export const pods = kube.resource('v1', 'pods', { namespace: 'default' })
