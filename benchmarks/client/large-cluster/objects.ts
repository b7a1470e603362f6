// The objects of each workload, as JSON.
import { createHash, randomBytes } from 'node:crypto'
import type { Pod } from '@freshread/client/types'
import { createKubeServer } from '@freshread/mock-server'

export interface Workload {
  readonly resource: 'pods' | 'secrets'
  /**
   * Returns the JSON of the object at `index` in list order. Its resourceVersion is the placeholder {@link VERSION}.
   */
  text(index: number): string
}

export const VERSION = '$VERSION'
export const APP_LABEL = 'app.kubernetes.io/name'
const PER_APP = 10
const PER_NAMESPACE = 100
const NODES = 997

export const namespaceOf = (index: number): string => `ns${pad(index / PER_NAMESPACE, 4)}`
export const appOf = (index: number): string => `app${pad(index / PER_APP, 5)}`

const pad = (value: number, length: number): string => String(Math.floor(value)).padStart(length, '0')
const hash = (text: string): string => createHash('sha256').update(text).digest('hex')
const uid = (text: string): string => hash(text).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5')

/** A running pod of a Deployment, from the simulated cluster. */
async function modelPod(): Promise<Pod> {
  const labels = { [APP_LABEL]: 'appname', 'app.kubernetes.io/part-of': 'shop', 'app.kubernetes.io/version': '1.2.3' }
  const container = {
    name: 'app',
    image: 'registry.example/appname:1.2.3',
    ports: [{ name: 'http', containerPort: 8080 }],
    env: ['PORT', 'LOG_LEVEL', 'DB_HOST', 'CACHE_HOST'].map((name) => ({ name, value: `appname-${name}` })),
    resources: { limits: { memory: '256Mi' }, requests: { cpu: '100m', memory: '128Mi' } },
    livenessProbe: { httpGet: { path: '/healthz', port: 8080 } },
    securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false },
  }
  const metadata = { labels, annotations: { 'prometheus.io/scrape': 'true' } }
  const kube = createKubeServer({ cluster: { nodes: 1 } })
  await kube.load({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'appname', namespace: 'default' },
    spec: { selector: { matchLabels: labels }, template: { metadata, spec: { containers: [container] } } },
  })
  await kube.cluster.settled()
  const response = await kube.fetch('http://localhost/api/v1/namespaces/default/pods')
  const { items } = (await response.json()) as { items: Pod[] }
  await kube.close()
  return { apiVersion: 'v1', kind: 'Pod', ...items[0] }
}

/** Each pod has its own ids, addresses, times and token volume. */
async function pods(): Promise<Workload> {
  const model = await modelPod()
  const { metadata, spec, status } = model
  const [, revision, suffix] = metadata!.name!.split('-')
  const { imageID, containerID } = status!.containerStatuses![0]!
  const ofApp = (index: number): string => hash(appOf(index))
  const variables = new Map<string, (index: number) => string>([
    ['appname', appOf],
    ['"default","uid"', (index) => `"${namespaceOf(index)}","uid"`],
    [revision!, (index) => ofApp(index).slice(0, 10)],
    [`-${suffix}"`, (index) => `-${String(index % PER_APP).repeat(5)}"`],
    [metadata!.uid!, (index) => uid(String(index))],
    [metadata!.ownerReferences![0]!.uid, (index) => uid(appOf(index))],
    [spec!.volumes![0]!.name, (index) => `kube-api-access-${hash(String(index)).slice(0, 5)}`],
    ['$TIME', (index) => new Date(1.7e12 + index * 7000).toISOString().replace('.000', '')],
    [status!.podIP!, (index) => `10.${128 + (index >> 16)}.${(index >> 8) & 255}.${index & 255}`],
    [spec!.nodeName!, (index) => `node-${index % NODES}`],
    [status!.hostIP!, (index) => `172.18.${(index % NODES) >> 8}.${(index % NODES) & 255}`],
    [imageID.slice(-64), ofApp],
    [containerID!.slice(-64), (index) => hash(String(index))],
  ])
  const parts = JSON.stringify({ ...model, metadata: { ...metadata, resourceVersion: VERSION } })
    .replace(/\d{4}-\d\d-\d\dT[\d:]{8}Z/g, '$$TIME')
    .split(new RegExp(`(${[...variables.keys()].map((text) => text.replace(/[$.]/g, '\\$&')).join('|')})`))
  const text = (index: number): string => {
    const values = new Map([...variables].map(([from, to]) => [from, to(index)]))
    return parts.map((part) => values.get(part) ?? part).join('')
  }
  return { resource: 'pods', text }
}

/** Pods in which every value differs and nothing is empty. They are not valid, so client-go cannot decode them. */
async function unshared(): Promise<Workload> {
  const { text } = await pods()
  const identity = new Set(['apiVersion', 'kind', 'name', 'namespace', 'resourceVersion', APP_LABEL])
  const distinct = (index: number) => (key: string, value: unknown) => {
    if (typeof value === 'string') return identity.has(key) ? value : `${value}${index}`
    return Object.keys(value ?? {}).length > 0 ? value : typeof value === 'object' ? { n: index } : index
  }
  return { resource: 'pods', text: (index) => JSON.stringify(JSON.parse(text(index)), distinct(index)) }
}

function secrets(): Workload {
  const text = (index: number): string => {
    const names = { name: `${appOf(index)}-${index % PER_APP}`, namespace: namespaceOf(index) }
    const labels = { [APP_LABEL]: appOf(index) }
    const metadata = { ...names, uid: uid(String(index)), resourceVersion: VERSION, labels }
    const data = { key: randomBytes(4500).toString('base64') }
    return JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata, data, type: 'Opaque' })
  }
  return { resource: 'secrets', text }
}

export const WORKLOADS: Record<string, () => Workload | Promise<Workload>> = { pods, unshared, secrets }
