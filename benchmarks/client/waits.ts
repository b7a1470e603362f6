// Counts the objects that etcd returns while waits look for obstacles. The program plays the controllers and the kubelet.
//   pnpm oracle build && node --conditions=@freshread/source benchmarks/client/waits.ts
import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient, type KubeObject, waitForJob, waitForRollout } from '@freshread/client'
import { deployment, pod } from '../../test/support/objects.ts'
import { RealServer } from '../../test/support/real-server/real-server.ts'
import { fetchedObjects } from './stall/measure.ts'

const DURATION_MS = 85_000
const EVENTS = 4000
const QUEUED = { conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }] }
const PULLING = {
  containerStatuses: [{ name: 'app', image: 'app', state: { waiting: { reason: 'ContainerCreating' } } }],
}

type Wait = (signal: AbortSignal) => Promise<unknown>

const server = new RealServer()
const kube = new KubeClient({ baseURL: server.base })
const resource = (apiVersion: string, name: string) => kube.resource<object>(apiVersion, name, { namespace: 'default' })
const [pods, events] = [resource('v1', 'pods'), resource('v1', 'events')]
const [jobs, deployments] = [resource('batch/v1', 'jobs'), resource('apps/v1', 'deployments')]

try {
  await server.start()
  await resource('v1', 'serviceaccounts').apply({ metadata: { name: 'default' } }, { fieldManager: 'test' })
  for (let index = 0; index < EVENTS; index++) await addEvent(`other-${index}`, 'Started')
  console.table([
    await measure('queued Jobs', 60, queuedJob),
    await measure('pulling Deployments', 16, pullingDeployment),
  ])
} finally {
  await kube.close()
  await server.stop()
}

async function measure(title: string, count: number, prepare: (name: string) => Promise<Wait>): Promise<object> {
  const waits: Wait[] = []
  for (let index = 0; index < count; index++) waits.push(await prepare(`${prepare.name.toLowerCase()}-${index}`))
  const ended = new AbortController()
  const results = Promise.allSettled(waits.map((wait) => wait(ended.signal)))
  const before = await countFetched()
  await sleep(DURATION_MS)
  const fetched = (await countFetched()) - before
  ended.abort()
  const pending = (await results).filter((result) => 'reason' in result && result.reason === ended.signal.reason)
  return { title, 'pending waits': pending.length, 'objects from etcd': fetched }
}

async function countFetched(): Promise<number> {
  const counts = await Promise.all(['events', 'pods', 'replicasets'].map((name) => fetchedObjects(server, name)))
  return counts.reduce((sum, count) => sum + count)
}

async function queuedJob(name: string): Promise<Wait> {
  const template = { spec: pod(name, { restartPolicy: 'Never' }).spec }
  await addPod(await jobs.create({ metadata: { name }, spec: { template } }), {}, QUEUED)
  await jobs.status.patch(name, { status: { active: 1, startTime: new Date().toISOString() } })
  return (signal) => waitForJob(jobs, name, { signal })
}

async function pullingDeployment(name: string): Promise<Wait> {
  const { spec } = deployment(name)
  const owner = await deployments.create(deployment(name))
  const set = await resource('apps/v1', 'replicasets').create({ metadata: childOf(owner), spec })
  await addEvent((await addPod(set, { nodeName: 'node-1' }, PULLING)).metadata!.uid!, 'Pulling')
  await deployments.status.patch(name, { status: { observedGeneration: 1, replicas: 1, updatedReplicas: 1 } })
  return (signal) => waitForRollout(deployments, name, { signal })
}

async function addPod(owner: KubeObject, spec: object, status: object): Promise<KubeObject> {
  const name = owner.metadata!.name!
  await pods.create(pod(name, spec, childOf(owner)))
  return pods.status.patch(name, { status })
}

function childOf({
  apiVersion,
  kind,
  metadata,
  spec,
}: KubeObject & { spec?: { selector?: { matchLabels?: object } } }): object {
  const { name, uid } = metadata!
  return {
    name,
    labels: spec?.selector?.matchLabels,
    ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
  }
}

function addEvent(uid: string, reason: string): Promise<unknown> {
  const involvedObject = { kind: 'Pod', namespace: 'default', uid }
  return events.create({ metadata: { name: uid }, involvedObject, type: 'Normal', reason })
}
