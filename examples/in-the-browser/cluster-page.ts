// A simulated cluster in the page: logs, exec and a proxied request.
import { execInPod, KubeClient, podLogs } from '@freshread/client'
import type { ContainerFunction } from '@freshread/mock-server'
import { setupKubeBrowser } from '@freshread/mock-server/browser'

const baseUrl = 'https://cluster.example'

const web: ContainerFunction = ({ stdout, listen }) => {
  stdout.write('listening\n')
  listen(80, ({ writable }) => new Blob(['HTTP/1.0 200 OK\r\n\r\nhello']).stream().pipeTo(writable))
}

async function run(): Promise<object> {
  const server = await setupKubeBrowser({ baseUrl, cluster: { images: { web } } })
  const kube = new KubeClient({ baseURL: baseUrl, namespace: 'default' })
  const pods = await kube.kind('v1', 'Pod')
  await pods.create({ metadata: { name: 'web' }, spec: { containers: [{ name: 'main', image: 'web' }] } })
  await server.cluster.settled()
  const log = await podLogs(pods, 'web')
  const { stdout } = await execInPod(pods, 'web', ['cat'], { stdin: 'input' })
  const proxied = await (await fetch(`${baseUrl}/api/v1/namespaces/default/pods/web/proxy/`)).text()
  await kube.session.close()
  await server.close()
  return { log, stdout, proxied }
}

void run()
  .catch((error: unknown) => ({ error: String(error) }))
  .then((outcome) => (document.body.textContent = JSON.stringify(outcome)))
