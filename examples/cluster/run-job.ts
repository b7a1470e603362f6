import {
  followLogs,
  isAlreadyExists,
  isJobFailedError,
  isNotFound,
  mayHaveBeenApplied,
  waitForDeletion,
  waitForJob,
  type KubeClient,
  type ResourceClient,
} from '@freshread/client'

interface RunOptions {
  /** Receives each line as it arrives. The log is not read while a returned promise is pending. */
  readonly onLine?: (line: string) => unknown
  readonly signal?: AbortSignal
  /** Default: ten minutes. */
  readonly timeoutMs?: number
}

interface JobResult {
  readonly exitCode: number
  /** The end of the log. */
  readonly log: string
}

const KEPT_LOG_LENGTH = 10_000

/** Runs a command as a Job, and deletes the Job afterwards. Throws if the cluster ends it, as by an eviction. */
export async function runJob(
  kube: KubeClient,
  image: string,
  command: string[],
  { timeoutMs = 600_000, ...options }: RunOptions = {},
): Promise<JobResult> {
  const jobs = kube.resource('batch/v1', 'jobs', { namespace: 'default' })
  // With its own name, the creation can be repeated if its response is lost.
  const name = `task-${crypto.randomUUID()}`
  // Kubernetes expands $(NAME) in a command, and turns $$ into $.
  const words = command.map((word) => word.replaceAll('$', () => '$$'))
  const spec = {
    backoffLimit: 0,
    // These two remove the Job if this process is killed.
    activeDeadlineSeconds: Math.ceil(timeoutMs / 1000) + 60,
    ttlSecondsAfterFinished: 3600,
    template: { spec: { restartPolicy: 'Never', containers: [{ name: 'task', image, command: words }] } },
  }
  async function abandon(error: unknown): Promise<never> {
    await removeJob(jobs, name).catch((cause: unknown) => {
      throw new AggregateError([error, cause], `Job ${name} may still be running; delete it before you retry`)
    })
    throw error
  }

  options.signal?.throwIfAborted()
  // Without the signal, because an aborted creation could still succeed after the deletion.
  await jobs.create({ metadata: { name }, spec }, { idempotent: true }).catch(async (error: unknown) => {
    if (isAlreadyExists(error)) return // an earlier attempt has created it
    if (mayHaveBeenApplied(error)) await abandon(error)
    throw error
  })
  const result = await followJob(jobs, name, { ...options, timeoutMs }).catch(abandon)
  // Throwing would report a finished command as failed, and the caller would run it again.
  await removeJob(jobs, name).catch((error: unknown) =>
    console.warn(`Could not remove the finished Job ${name}.`, error),
  )
  return result
}

async function followJob(jobs: ResourceClient, name: string, { onLine, ...limits }: RunOptions): Promise<JobResult> {
  let log = ''
  try {
    // The wait starts now, so that it sees why a pod failed even if the pod is then removed.
    const finished = waitForJob(jobs, name, limits)
    finished.catch(() => {})
    for await (const { line } of followLogs(jobs, name, limits)) {
      log = `${log}${line}\n`.slice(-KEPT_LOG_LENGTH)
      await onLine?.(line)
    }
    await finished
    return { exitCode: 0, log }
  } catch (error) {
    const { exitCode, reason } = isJobFailedError(error) ? error.failure : {}
    if (exitCode && reason === 'Error') return { exitCode, log }
    throw error
  }
}

/** Resolves once the pod has stopped, so that the caller's next run cannot overlap this one. */
async function removeJob(jobs: ResourceClient, name: string): Promise<void> {
  try {
    // Wait even for an outage that has outlasted an earlier call.
    const wait = { waitForServerMs: Infinity, timeoutMs: 60_000 }
    const deleted = await jobs.delete(name, { ...wait, propagationPolicy: 'Foreground', idempotent: true })
    await waitForDeletion(jobs, name, { deleted, timeoutMs: 60_000 })
  } catch (error) {
    if (!isNotFound(error)) throw error
  }
}
