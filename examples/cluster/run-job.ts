import { followLogs, isJobFailedError, isNotFound, waitForJob, type KubeClient } from '@freshread/client'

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
  { onLine, signal, timeoutMs = 600_000 }: RunOptions = {},
): Promise<JobResult> {
  const jobs = kube.resource('batch/v1', 'jobs', { namespace: 'default' })
  // With its own name, the Job can be deleted even if the response to its creation is lost.
  const name = `task-${crypto.randomUUID()}`
  const spec = {
    backoffLimit: 0,
    // These two remove the Job if this process is killed.
    activeDeadlineSeconds: Math.ceil(timeoutMs / 1000) + 60,
    ttlSecondsAfterFinished: 3600,
    template: { spec: { restartPolicy: 'Never', containers: [{ name: 'task', image, command }] } },
  }
  let log = ''
  signal?.throwIfAborted()
  try {
    // Without the signal, because an aborted creation could still succeed after the deletion.
    await jobs.create({ metadata: { name }, spec })
    // The wait starts now, so that it sees why a pod failed even if the pod is then removed.
    const finished = waitForJob(jobs, name, { signal, timeoutMs })
    finished.catch(() => {})
    for await (const { line } of followLogs(jobs, name, { signal, timeoutMs })) {
      log = `${log}${line}\n`.slice(-KEPT_LOG_LENGTH)
      await onLine?.(line)
    }
    await finished
    return { exitCode: 0, log }
  } catch (error) {
    const { exitCode, reason } = isJobFailedError(error) ? error.failure : {}
    if (exitCode && reason === 'Error') return { exitCode, log }
    throw error
  } finally {
    // By default, the pods of a deleted Job keep running.
    await jobs.delete(name, { propagationPolicy: 'Background', idempotent: true }).catch((error: unknown) => {
      if (!isNotFound(error)) throw error
    })
  }
}
