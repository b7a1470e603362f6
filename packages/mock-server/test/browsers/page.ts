// Runs in a page. Each check depends on a feature that Firefox or Safari lacks, or implements differently.
import { execInPod, KubeClient } from '@freshread/client'
import { admissionWebhook } from '@freshread/client/extension'
import { formatManifests, parseManifests } from '@freshread/client/yaml'
import { runChecks } from '../../../../test/support/browser/run-checks.ts'
import { kubeHandlers, setupKubeBrowser } from '../../src/hosts/browser.ts'
import { type ContainerFunction, createKubeServer, type KubeServer } from '../../src/index.ts'

const BASE = 'https://cluster.example'
const CONFIG_MAPS = `${BASE}/api/v1/namespaces/default/configmaps`
const PODS = `${BASE}/api/v1/namespaces/default/pods`

function post(object: object | string): RequestInit {
  const body = typeof object === 'string' ? object : JSON.stringify(object)
  return { method: 'POST', headers: { 'content-type': 'application/json' }, body }
}

async function withServer<T>(
  options: Parameters<typeof setupKubeBrowser>[0],
  use: (server: KubeServer) => Promise<T>,
): Promise<T> {
  const server = await setupKubeBrowser({ baseUrl: BASE, ...options })
  return use(server).finally(() => server.close())
}

const echo: ContainerFunction = ({ serve, listen }) => {
  serve(80, async (request) => new Response(`received ${await request.text()}`))
  listen(81, ({ writable }) => new Blob(['HTTP/1.0 200 OK\r\n\r\nraw']).stream().pipeTo(writable))
}

function withPod<T>(use: (server: KubeServer) => Promise<T>): Promise<T> {
  return withServer({ cluster: { images: { echo } } }, async (server) => {
    await fetch(PODS, post({ metadata: { name: 'a' }, spec: { containers: [{ name: 'main', image: 'echo' }] } }))
    await server.cluster.settled()
    return use(server)
  })
}

/** Creates a ConfigMap that a webhook validates, and returns the response's message. */
function createThroughWebhook(validate: () => { field: string; message: string }[]): Promise<string> {
  const webhook = admissionWebhook({ for: { apiVersion: 'v1', resource: 'configmaps' }, validate })
  return withServer({ webhookHandlers: { 'default/guard': [webhook] } }, async (server) => {
    await server.load({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'guard' },
      webhooks: [
        {
          name: 'guard.example.com',
          admissionReviewVersions: ['v1'],
          sideEffects: 'None',
          clientConfig: { service: { namespace: 'default', name: 'guard', path: webhook.path } },
          rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
        },
      ],
    })
    return (await fetch(CONFIG_MAPS, post({ metadata: { name: 'a' } }))).text()
  })
}

/** Sends bytes over a port-forward WebSocket, and returns everything that the pod sends back. */
function forwardPort(port: number, sent: string): Promise<string> {
  const socket = new WebSocket(`${PODS.replace('http', 'ws')}/a/portforward?ports=${port}`, 'v4.channel.k8s.io')
  socket.binaryType = 'arraybuffer'
  let received = ''
  socket.addEventListener('open', () => socket.send(new TextEncoder().encode(`\0${sent}`)))
  socket.addEventListener('message', ({ data }) => (received += new TextDecoder().decode(data.slice(1))))
  return new Promise((resolve) => socket.addEventListener('close', () => resolve(received)))
}

void runChecks({
  async requestArgument() {
    const server = createKubeServer()
    const { status } = await server.fetch(new Request(CONFIG_MAPS, post({ metadata: { name: 'a' } })))
    await server.close()
    return status
  },
  yaml: async () => formatManifests(parseManifests("{apiVersion: v1, kind: A, metadata: {name: 'on'}, mode: 0400}")),
  deleteWithoutBody: () =>
    withServer({}, async () => {
      await fetch(CONFIG_MAPS, post({ metadata: { name: 'a' } }))
      return (await fetch(`${CONFIG_MAPS}/a`, { method: 'DELETE' })).status
    }),
  async ownHandlers() {
    const { getResponse } = await import('msw')
    const server = createKubeServer()
    const request = new Request(CONFIG_MAPS, post({ metadata: { name: 'a' } }))
    const response = await getResponse(kubeHandlers(server), request)
    await server.close()
    return response?.status
  },
  largeInteger: () =>
    withServer({}, async () => {
      const spec = '{"activeDeadlineSeconds":9007199254740993,"containers":[{"name":"a","image":"a"}]}'
      return (await fetch(PODS, post(`{"metadata":{"name":"a"},"spec":${spec}}`))).text()
    }),
  deepObject: () =>
    withServer({}, async () => {
      const data = `${'{"a":'.repeat(9000)}1${'}'.repeat(9000)}`
      const body = `{"metadata":{"name":"a"},"revision":1,"data":${data}}`
      return (await fetch(`${BASE}/apis/apps/v1/namespaces/default/controllerrevisions`, post(body))).status
    }),
  webhookRefusal: () => createThroughWebhook(() => [{ field: 'data', message: 'must not be empty' }]),
  async webhookError() {
    const { error } = console
    let logged: unknown
    console.error = (message) => (logged = message)
    await createThroughWebhook(function faultyWebhook() {
      throw new Error('a bug')
    }).finally(() => (console.error = error))
    return logged
  },
  outage: () =>
    withServer({}, async (server) => {
      const watch = await fetch(`${CONFIG_MAPS}?watch=true`)
      server.control.outage()
      // In Firefox, `text()` replaces the error of any script's stream with an AbortError.
      const failing = [watch.body!.pipeTo(new WritableStream()), fetch(CONFIG_MAPS), server.fetch(CONFIG_MAPS)]
      return Promise.all(failing.map((one) => one.catch((error) => error.cause?.code ?? error.name)))
    }),
  execInput: () =>
    withPod(async () => {
      const pods = new KubeClient({ baseURL: BASE }).resource('v1', 'pods', { namespace: 'default' })
      return (await execInPod(pods, 'a', ['sh', '-c', 'gzip | gunzip'], { stdin: 'input' })).stdout
    }),
  execInProcess: () =>
    withPod(async ({ fetch, webSocket }) => {
      const kube = new KubeClient({
        baseURL: 'https://not-intercepted.example',
        fetch,
        webSocket,
        namespace: 'default',
      })
      return (await execInPod(kube.resource('v1', 'pods'), 'a', ['cat'], { stdin: 'input' })).stdout
    }),
  proxyToSocket: () => withPod(async () => (await fetch(`${PODS}/a:81/proxy/`)).text()),
  forwardedBody: () => withPod(() => forwardPort(80, 'POST / HTTP/1.0\r\nContent-Length: 4\r\n\r\nping')),
})
