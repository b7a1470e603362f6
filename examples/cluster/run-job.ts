import { podLogs, waitFor, type KubeClient } from '@freshread/client'

interface JobResult {
  readonly exitCode: number | undefined
  readonly log: string
}

/** Runs a command as a Job, and deletes the Job afterwards. */
export async function runJob(kube: KubeClient, image: string, command: string[]): Promise<JobResult> {
  const jobs = kube.resource('batch/v1', 'jobs', { namespace: 'default' })
  const pods = kube.resource('v1', 'pods', { namespace: 'default' })
  const created = await jobs.create({
    metadata: { generateName: 'task-' },
    spec: {
      backoffLimit: 0,
      template: { spec: { restartPolicy: 'Never', containers: [{ name: 'task', image, command }] } },
    },
  })
  const name = created.metadata!.name!
  try {
    await waitFor(jobs, name, (job) => Boolean(job?.status?.succeeded || job?.status?.failed))
    const {
      items: [pod],
    } = await pods.list({ labelSelector: `job-name=${name}` }).all()
    if (!pod) throw new Error(`The pod of Job ${name} was deleted`)
    return {
      exitCode: pod.status?.containerStatuses?.[0]?.state?.terminated?.exitCode,
      log: await podLogs(pods, pod.metadata!.name!),
    }
  } finally {
    await jobs.delete(name, { propagationPolicy: 'Background' })
  }
}
