// Creates the cluster and the working directory for the code in one table cell of the guide.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished, vi } from 'vitest'
import type { KubeClient } from '../../../packages/client/src/index.ts'
import { connect } from '../../../packages/client/src/node.ts'
import { serve } from '../../../packages/mock-server/src/hosts/http.ts'
import type { ContainerContext, KubeServer } from '../../../packages/mock-server/src/index.ts'

export interface Cluster {
  readonly server: KubeServer
  /** For preparing and inspecting the cluster. */
  readonly kube: KubeClient
  /** Sets the readiness of every running container. */
  readonly setReady: (ready: boolean) => Promise<void>
}

const OBJECTS = `
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec: { containers: [{ name: main, image: app }, { name: sidecar, image: sidecar }] }
---
apiVersion: v1
kind: Pod
metadata: { name: db, labels: { app: db } }
spec: { containers: [{ name: main, image: app }] }
---
apiVersion: v1
kind: Pod
metadata: { name: web, namespace: other, labels: { app: web } }
spec: { containers: [{ name: main, image: app }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: api }
spec:
  selector: { matchLabels: { app: api } }
  template: { metadata: { labels: { app: api } }, spec: { containers: [{ name: main, image: app }] } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: web }
spec: { podSelector: {}, ingress: [{ from: [{ ipBlock: { cidr: 10.0.0.0/8 } }] }] }
---
apiVersion: v1
kind: LimitRange
metadata: { name: web, namespace: limited }
spec: { limits: [{ type: Container, default: { cpu: 500m } }] }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Widget, plural: widgets }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
---
apiVersion: example.com/v1
kind: Widget
metadata: { name: web }
spec: { size: 1 }
`

const MANIFEST = `
apiVersion: example.com/v1
kind: Widget
metadata: { name: applied }
spec: { size: 2 }
`

/** Starts a cluster, and points KUBECONFIG and the working directory at it until the test ends. */
export async function startCluster(): Promise<Cluster> {
  const containers: ContainerContext[] = []
  const image = (name: string) => ({
    files: { [`/srv/${name}.txt`]: name },
    run(container: ContainerContext) {
      containers.push(container)
      container.stdout.write(`${name} starts\n${name} listens\n`)
      if (name === 'app') container.serve(80, () => new Response(`Hello from ${container.pod.name}`))
      return container.untilStopped()
    },
  })
  const images = { app: image('app'), sidecar: image('sidecar') }
  // Disable the ServiceAccount plugin, because it adds a volume with a random name.
  const admissionPlugins = { ServiceAccount: false }
  const { server, kubeconfig, close } = await serve({ port: 0, tls: true, cluster: { images }, admissionPlugins })
  onTestFinished(() => close())
  await server.load(OBJECTS)
  await server.cluster.settled()

  const previous = process.cwd()
  const directory = mkdtempSync(join(tmpdir(), 'freshread-guide-'))
  process.chdir(directory)
  vi.stubEnv('KUBECONFIG', join(directory, 'kubeconfig'))
  onTestFinished(() => {
    process.chdir(previous)
    rmSync(directory, { recursive: true })
  })
  writeFileSync('kubeconfig', kubeconfig)
  writeFileSync('app.yaml', MANIFEST)
  mkdirSync('site')
  writeFileSync('site/index.html', 'Welcome')

  const kube = connect()
  onTestFinished(() => kube.close())
  async function setReady(ready: boolean): Promise<void> {
    for (const container of containers) container.setReady(ready)
    await server.cluster.settled()
  }
  return { server, kube, setReady }
}

/** Returns the objects that the guide's code may change, in a comparable form. */
export async function stateOf({ server }: Cluster): Promise<unknown> {
  await server.cluster.settled()
  return comparable(await Promise.all(['pods', 'deployments', 'widgets'].map((resource) => server.dump(resource))))
}

/** Fields to ignore, because they differ between clusters, or between clients that send the same change. */
const INCIDENTAL = new Set(['uid', 'resourceVersion', 'managedFields', 'containerID', 'podIP', 'podIPs'])

/** The JSON form of a value, without times, generated identifiers and the randomly named pods of Deployments. */
export function comparable(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value ?? null), (key, field) => {
    if (INCIDENTAL.has(key)) return undefined
    if (typeof field === 'string')
      return field.replace(/^\d{4}-\d\d-\d\dT.*/, 'TIME').replace(/"api-\w+"/, 'REPLICASET')
    if (!Array.isArray(field)) return field
    return field.filter((item) => !item?.metadata?.name?.startsWith('api-'))
  })
}
