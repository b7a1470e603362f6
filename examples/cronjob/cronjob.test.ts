import { FreshReadSession, KubeCache, KubeClient } from '@freshread/client'
import type { ObjectOf } from '@freshread/client/extension'
import { FakeClock, createKubeServer, rbacRules } from '@freshread/mock-server'
import { expect, onTestFinished, test } from 'vitest'
import { cronJobController } from './controller.ts'
import { CronJob } from './cronjob.ts'
import manifests from './manifests.ts'
import { webhooks } from './webhooks.ts'

const OPERATOR = 'system:serviceaccount:ops:cronjobs'

async function start() {
  const clock = new FakeClock(Date.parse('2026-01-01T00:00:00Z'))
  const server = createKubeServer({ clock, cluster: true, webhookHandlers: { 'ops/cronjobs': webhooks } })
  // The operator runs in this process, so it needs no Deployment or certificate.
  await server.load(manifests.filter(({ kind }) => /CustomResourceDefinition|WebhookConfiguration/.test(kind)))
  const session = new FreshReadSession({ clock })
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, session })
  const cache = new KubeCache()
  const controller = cronJobController(kube.with({ impersonate: { user: OPERATOR } }), cache)
  const stop = new AbortController()
  const running = controller.run({ signal: stop.signal })
  onTestFinished(async () => {
    stop.abort()
    await running
    await kube.session.close()
    await cache.close()
    await server.close()
  })

  const settled = () => server.cluster.settled({ controllers: [controller] })
  return {
    server,
    controller,
    v1: CronJob.client(kube, { namespace: 'default' }),
    v2: CronJob.client(kube, { namespace: 'default', version: 'v2' }),
    /** Lets some minutes pass, and returns the scheduled times of the Jobs that exist then. */
    async jobsAfter(minutes: number) {
      await settled()
      for (let step = 0; step < minutes * 2; step++) await clock.step(30_000).then(settled)
      const { items } = await kube.resource('batch/v1', 'jobs').list().all()
      return items.map((job) => job.metadata?.annotations?.['batch.example.com/scheduled-at']?.slice(11, 16))
    },
  }
}

function template(script = 'true') {
  const containers = [{ name: 'main', image: 'busybox', command: ['sh', '-c', script] }]
  return { spec: { backoffLimit: 0, template: { spec: { containers } } } }
}

function report(spec: Partial<ObjectOf<typeof CronJob>['spec']> = {}) {
  return { metadata: { name: 'report' }, spec: { schedule: '*/2 * * * *', jobTemplate: template(), ...spec } }
}

test('creates Jobs on schedule, and keeps the last three', async () => {
  const { v1, jobsAfter } = await start()
  await v1.create(report())
  expect(await jobsAfter(1)).toEqual([])
  expect(await jobsAfter(1)).toEqual(['00:02'])
  expect(await jobsAfter(7)).toEqual(['00:04', '00:06', '00:08'])
})

test('starts no Job for a CronJob that is being deleted', async () => {
  const { v1, jobsAfter } = await start()
  await v1.create({ ...report(), metadata: { name: 'report', finalizers: ['example.com/keep'] } })
  await v1.delete('report')
  expect(await jobsAfter(3)).toEqual([])
})

test('keeps the last failed Job', async () => {
  const { v1, jobsAfter } = await start()
  await v1.create(report({ jobTemplate: template('exit 1') }))
  expect(await jobsAfter(5)).toEqual(['00:04'])
})

test("does not delete a Job that has taken an old one's name", async () => {
  const { server, controller, v1, jobsAfter } = await start()
  const colleague = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch })
  const jobs = colleague.resource('batch/v1', 'jobs', { namespace: 'default' })
  await v1.create(report({ jobTemplate: template('exit 1') }))
  await jobsAfter(3)
  const name = (await jobs.list().all()).items[0]!.metadata.name
  const spec = {
    template: {
      spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox', command: ['sleep', '600'] }] },
    },
  }
  // Just before the controller's delete arrives, a colleague runs the failed Job again.
  server.control.failNext(
    async () => {
      await jobs.delete(name, { propagationPolicy: 'Background' })
      await jobs.create({ metadata: { name, labels: { 'app.kubernetes.io/managed-by': 'cronjobs' } }, spec })
    },
    { verb: 'delete', resource: 'jobs' },
  )
  const errors: unknown[] = []
  controller.on('error', (error) => errors.push(error))

  await jobsAfter(2)
  await expect(jobs.get(name)).resolves.toMatchObject({ status: { active: 1 } })
  expect(errors).toEqual([])
})

test('does not repeat a run whose Job is gone', async () => {
  const { server, v1, jobsAfter } = await start()
  await v1.create(report({ successfulJobsHistoryLimit: 0 }))
  expect(await jobsAfter(3)).toEqual([])
  expect(server.journal.entries({ verb: 'create', resource: 'jobs' })).toHaveLength(1)
})

test.each([
  ['Allow', ['00:02', '00:04']],
  ['Forbid', ['00:02']],
  ['Replace', ['00:04']],
] as const)('applies the concurrency policy %s to a running Job', async (concurrencyPolicy, jobs) => {
  const { v1, jobsAfter } = await start()
  await v1.create(report({ concurrencyPolicy, jobTemplate: template('sleep 600') }))
  expect(await jobsAfter(5)).toEqual(jobs)
  expect((await v1.get('report')).status?.active).toHaveLength(jobs.length)
})

test.each([
  [90, ['00:04']],
  [30, []],
])(
  'after a suspension, starts the latest run if a deadline of %i s allows it',
  async (startingDeadlineSeconds, jobs) => {
    const { v1, jobsAfter } = await start()
    await v1.create(report({ suspend: true, startingDeadlineSeconds }))
    expect(await jobsAfter(5)).toEqual([])
    await v1.patch('report', { spec: { suspend: false } })
    expect(await jobsAfter(0)).toEqual(jobs)
  },
)

test('converts between the versions, and sets defaults', async () => {
  const { v1, v2, jobsAfter } = await start()
  await v2.create({ metadata: { name: 'report' }, spec: { schedule: { minute: '1' }, jobTemplate: template() } })
  expect((await v1.get('report')).spec).toMatchObject({
    schedule: '1 * * * *',
    concurrencyPolicy: 'Allow',
    jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never' } } } },
  })
  await jobsAfter(1)
  expect(await v2.get('report')).toMatchObject({
    spec: { schedule: { minute: '1', hour: '*' } },
    status: { lastScheduleTime: '2026-01-01T00:01:00Z' },
  })
})

test('denies a part of a v2 schedule that has a space', async () => {
  const { v2 } = await start()
  const spec = { schedule: { minute: '1 2' }, jobTemplate: template() }
  await expect(v2.create({ metadata: { name: 'report' }, spec })).rejects.toMatchObject({ code: 422 })
})

test.each(['61 * * * *', '0 0 30 2 *', '@hourly'])('denies the schedule %s', async (schedule) => {
  const { v1 } = await start()
  await expect(v1.create(report({ schedule }))).rejects.toThrow('spec.schedule')
})

test('denies a name that is too long for its Jobs', async () => {
  const { v1 } = await start()
  await expect(v1.create({ ...report(), metadata: { name: 'a'.repeat(53) } })).rejects.toThrow('at most 52 characters')
})

test('rbac.json has the permissions that the controller needs', async () => {
  const { server, v1, jobsAfter } = await start()
  // Makes the controller create a Job, and also delete it.
  await v1.create(report({ successfulJobsHistoryLimit: 0 }))
  await jobsAfter(3)
  const rules = rbacRules(server.journal, { user: OPERATOR })
  await expect(`${JSON.stringify(rules, null, 2)}\n`).toMatchFileSnapshot('rbac.json')
})
