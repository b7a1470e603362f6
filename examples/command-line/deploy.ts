import { type KubeClient, type KubeObject, diffManifests, waitForJob, waitForRollout } from '@freshread/client'

const WAITS = new Map([
  ['apps/v1/Deployment', waitForRollout],
  ['apps/v1/StatefulSet', waitForRollout],
  ['apps/v1/DaemonSet', waitForRollout],
  ['batch/v1/Job', waitForJob],
])

interface Applied extends KubeObject {
  readonly spec?: { readonly updateStrategy?: { readonly type?: string } }
}

const nameOf = ({ kind, metadata }: KubeObject): string => `${kind}/${metadata?.name}`

/**
 * Shows the diff, applies the manifests, waits for the workloads, and then deletes the objects that an earlier deployment
 * of `applySet` had and this one omits.
 */
export async function deploy(
  kube: KubeClient,
  manifests: Uint8Array,
  applySet: string,
  { namespace, timeoutMs }: { readonly namespace: string | undefined; readonly timeoutMs: number },
): Promise<string[][]> {
  const options = {
    fieldManager: 'deploy-command',
    takeOver: true,
    prune: { applySet },
    ...(namespace && { namespace }),
  }
  const changes = await diffManifests(kube, manifests, options)
  for (const { diff } of changes) if (diff) console.log(diff)
  const rejected = changes.flatMap(({ object, error }) => (error ? `${nameOf(object)}: ${error.message}` : []))
  if (rejected.length > 0) throw new Error(`Nothing was applied. The server would reject:\n${rejected.join('\n')}`)

  const rows = changes.map(({ action, object }) => [action, nameOf(object)])
  // If a renamed workload fails, the old one keeps running.
  const beforeDelete = async (applied: readonly KubeObject[]): Promise<void> => {
    for (const row of rows) if (row[0] !== 'prune') console.log(row.join('\t'))
    await waitForWorkloads(kube, applied, timeoutMs)
  }
  await kube.apply(manifests, { ...options, idempotent: true, prune: { applySet, beforeDelete } })
  return [...rows.filter(([action]) => action === 'prune'), [`Deployed ${applySet}`]]
}

/** Waits for all workloads at once, and throws an error with the cause of each failure. */
async function waitForWorkloads(kube: KubeClient, objects: readonly Applied[], timeoutMs: number): Promise<void> {
  const workloads = objects.flatMap((object) => {
    const wait = WAITS.get(`${object.apiVersion}/${object.kind}`)
    // With OnDelete, nothing happens until someone deletes the pods.
    return wait && object.spec?.updateStrategy?.type !== 'OnDelete' ? [{ object, wait }] : []
  })
  if (workloads.length === 0) return

  const pending = new Set(workloads.map(({ object }) => object))
  const failures: string[] = []
  const showProgress = (): void => {
    const ready = workloads.length - pending.size - failures.length
    const waitingFor = pending.size > 0 ? `; waiting for ${[...pending].map(nameOf).join(', ')}` : ''
    printProgress(`${ready} of ${workloads.length} workloads ready${waitingFor}`, pending.size === 0)
  }

  showProgress()
  await Promise.all(
    workloads.map(async ({ object, wait }) => {
      const { apiVersion = '', kind = '', metadata: { name = '', namespace = '' } = {} } = object
      try {
        await wait(await kube.kind(apiVersion, kind, { namespace }), name, { timeoutMs })
      } catch (error) {
        // The message already names the pod, its container's state and the latest warning Event.
        failures.push(error instanceof Error ? error.message : String(error))
      }
      pending.delete(object)
      showProgress()
    }),
  )
  if (failures.length > 0) throw new Error(failures.join('\n'))
}

/** Rewrites one line on a terminal. A log gets a line for each change. */
function printProgress(text: string, isLast: boolean): void {
  const { stdout } = process
  if (!stdout.isTTY) return console.log(text)
  stdout.cursorTo(0)
  stdout.clearLine(0)
  // A line that wraps could not be cleared.
  stdout.write(isLast ? `${text}\n` : text.slice(0, (stdout.columns || 80) - 1))
}
