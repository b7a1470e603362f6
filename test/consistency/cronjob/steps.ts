import assert from 'node:assert/strict'
import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from 'node:tls'
import { controllerOf } from '@freshread/client'
import type { Job } from '@freshread/client/types'
import { CronJob } from '../../../examples/cronjob/cronjob.ts'
import type { Pod } from '../operator/pod.ts'
import { waitFor } from '../operator/wait-for.ts'
import { type Cluster, webhookPortOf } from './cluster.ts'
import { cronJob, send, underTraffic } from './traffic.ts'

const VERSIONS = ['v1', 'v2'] as const
/** The API server applies a change to a CRD or a webhook configuration shortly after it has stored it. */
const PROPAGATION_MS = 3000
const MAX_LATENESS_MS = 10_000

/** Each step builds on the earlier ones, and may return a figure to print. */
export const STEPS: Readonly<Record<string, (cluster: Cluster) => Promise<string | void>>> = {
  async 'the pod meets the restricted Pod Security Standard'({ admin }) {
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' }
    await admin.resource('v1', 'namespaces').patch('ops', { metadata: { labels } })
    const { spec } = await admin.resource('apps/v1', 'deployments').in('ops').get('cronjobs')
    await admin
      .resource('v1', 'pods')
      .in('ops')
      .create({ metadata: { name: 'operator' }, spec: spec.template.spec! })
  },

  'both replicas become ready': startPods,

  async 'the webhooks deny invalid objects in both versions'(cluster) {
    for (const version of VERSIONS) {
      await assert.rejects(create(cluster, cronJob(version, 'a', '61')), /spec\.schedule: is not a valid cron schedule/)
      await assert.rejects(create(cluster, cronJob(version, 'a'.repeat(53))), /metadata\.name: must have at most 52/)
    }
  },

  async 'objects get defaults in both versions, and can be read in both'(cluster) {
    for (const written of VERSIONS) {
      await create(cluster, cronJob(written, `written-as-${written}`))
      for (const version of VERSIONS) {
        const { spec } = await CronJob.client(cluster.admin, { namespace: 'default', version }).get(
          `written-as-${written}`,
        )
        const fields = { minute: '*', hour: '*', dayOfMonth: '*', month: '*', dayOfWeek: '*' }
        assert.deepEqual(spec.schedule, version === 'v1' ? '* * * * *' : fields)
        assert.equal(spec.concurrencyPolicy, 'Allow')
        assert.equal(spec.jobTemplate.spec?.template.spec?.restartPolicy, 'Never')
      }
    }
  },

  async 'a certificate rotation fails no request'({ server, certManager, pods }) {
    const count = await underTraffic(server.base, async () => {
      const mount = await certManager.issue()
      await sleep(PROPAGATION_MS)
      mount()
      for (const pod of pods) await verifyCertificate(pod, certManager.certificate)
      // A changed caBundle also makes the API server open new connections.
      await certManager.dropEarlier()
      await sleep(PROPAGATION_MS)
    })
    return `${count} requests`
  },

  async 'a Job is created on schedule'(cluster) {
    const since = Date.now()
    const jobs = await Promise.all(VERSIONS.map((version) => jobOf(cluster, `written-as-${version}`, since)))
    const lateness = Math.max(...jobs.map((job) => Date.parse(job.metadata!.creationTimestamp!) - scheduledAt(job)))
    assert(lateness >= 0 && lateness < MAX_LATENESS_MS, `A Job was created ${lateness} ms after its time`)
    return `within ${lateness / 1000 + 1} s`
  },

  async 'a graceful stop of the leader fails no request'(cluster) {
    const leader = await waitFor('A leader', () => leaderOf(cluster))
    const count = await underTraffic(cluster.server.base, () => cluster.stopPod(leader, 'SIGTERM'))
    assert.deepEqual(exitsOf(leader), ['exited with 0'])
    await waitFor('A new leader', () => leaderOf(cluster))
    return `${count} requests`
  },

  async 'the operator starts cold, with stored objects of both versions'(cluster) {
    await storeBothVersions(cluster)
    return coldStart(cluster)
  },

  async 'the roles allowed every request'({ server }) {
    const events = (await server.audit()) as { requestURI: string; responseStatus?: { code: number } }[]
    assert(events.length > 0, 'The audit log has no request by the service account')
    assert.deepEqual(
      events.filter(({ responseStatus }) => responseStatus?.code === 403).map(({ requestURI }) => requestURI),
      [],
    )
  },
}

/** Stores one new object in each API version, and leaves all pods stopped. */
async function storeBothVersions(cluster: Cluster): Promise<void> {
  // Hold the Lease so that the next pods cannot reconcile, which would rewrite objects in the current storage version.
  for (const pod of cluster.pods) await cluster.stopPod(pod, 'SIGTERM')
  const leases = cluster.admin.resource('coordination.k8s.io/v1', 'leases').in('ops')
  await leases.patch('cronjobs', { spec: { holderIdentity: 'suite', leaseDurationSeconds: 3600 } })
  await startPods(cluster)
  for (const version of ['v2', 'v1'] as const) {
    await setStorageVersion(cluster, version)
    await create(cluster, cronJob(version, `stored-as-${version}`))
  }
  await Promise.all([...cluster.pods].map((pod) => cluster.stopPod(pod, 'SIGKILL')))
  await leases.delete('cronjobs')
}

async function startPods(cluster: Cluster): Promise<void> {
  await waitFor('The removal of the endpoints', () => cluster.proxy.endpoints.size === 0)
  for (const slot of [0, 1]) cluster.startPod(slot, bundleOf(cluster))
  await waitFor('The endpoints', () => cluster.proxy.endpoints.size === 2)
}

async function coldStart(cluster: Cluster): Promise<string> {
  const stored = await cluster.storedApiVersions('/registry/batch.example.com/cronjobs/default/stored-as-')
  assert.deepEqual(stored, new Set(VERSIONS.map((version) => `batch.example.com/${version}`)))
  // A restart empties the API server's watch caches, and refilling them needs the conversion webhook.
  await cluster.server.restart()
  assert.equal(cluster.proxy.endpoints.size, 0)
  const response = await send(cluster.server.base, 'v1', '')
  assert.match(await response.text(), /conversion webhook|storage is \(re\)initializing/)

  const since = Date.now()
  await startPods(cluster)
  await waitFor('A leader', () => leaderOf(cluster))
  const seconds = Math.round((Date.now() - since) / 1000)
  for (const name of ['stored-as-v1', 'stored-as-v2']) await jobOf(cluster, name, since)
  assert.deepEqual([...cluster.pods].flatMap(exitsOf), [])
  return `a leader after ${seconds} s`
}

function create({ admin }: Cluster, object: ReturnType<typeof cronJob>): Promise<unknown> {
  return admin.resource(object.apiVersion, 'cronjobs', { namespace: 'default' }).create(object)
}

/** Waits until the CronJob `owner` has a Job that was scheduled after `since`. */
function jobOf({ admin }: Cluster, owner: string, since: number): Promise<Job> {
  return waitFor(`A Job of ${owner}`, async () => {
    const { items } = await admin.resource('batch/v1', 'jobs').list().all()
    return items.find((job) => controllerOf(job)?.name === owner && scheduledAt(job) > since)
  })
}

function scheduledAt({ metadata }: Job): number {
  return Date.parse(metadata!.annotations!['batch.example.com/scheduled-at']!)
}

async function leaderOf({ pods }: Cluster): Promise<Pod | undefined> {
  for (const pod of pods) if ((await pod.leases()).length > 0) return pod
  return undefined
}

function exitsOf({ log }: Pod): string[] {
  return log.filter((line) => line.startsWith('exited'))
}

async function verifyCertificate(pod: Pod, ca: string): Promise<void> {
  const socket = connect({ host: '127.0.0.1', port: webhookPortOf(pod), servername: 'cronjobs.ops.svc', ca })
  await once(socket, 'secureConnect')
  socket.end()
}

async function setStorageVersion({ admin }: Cluster, storage: string): Promise<void> {
  const crds = admin.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
  const crd = await crds.get(CronJob.crd.metadata.name)
  for (const version of crd.spec.versions) version.storage = version.name === storage
  await crds.update(crd)
  await sleep(PROPAGATION_MS)
}

export function bundleOf({ folder }: Cluster): string {
  return join(folder, 'cronjobs.mjs')
}
