import { type KubeClient, type KubeObject, diffManifests, waitForManifests } from '@freshread/client'
import { parseManifests } from '@freshread/client/yaml'

const nameOf = ({ kind, metadata }: KubeObject): string => `${kind}/${metadata?.name}`

/**
 * Shows the diff, applies the manifests, waits until they are ready, and then deletes the objects that an earlier deployment
 * of `applySet` had and this one omits.
 */
export async function deploy(
  kube: KubeClient,
  file: Uint8Array,
  applySet: string,
  { namespace, timeoutMs }: { readonly namespace: string | undefined; readonly timeoutMs: number },
): Promise<string[][]> {
  // Without `strict`, a second `env:` would silently replace the first.
  const manifests = parseManifests(file, { strict: true })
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
    await waitForManifests(kube, applied, {
      timeoutMs,
      onProgress({ pending }) {
        const ready = `${applied.length - pending.length} of ${applied.length} objects ready`
        console.log([ready, ...pending.map(({ object, message }) => `${nameOf(object)} (${message})`)].join('; '))
      },
    })
  }
  await kube.apply(manifests, { ...options, idempotent: true, prune: { applySet, beforeDelete } })
  return [...rows.filter(([action]) => action === 'prune'), [`Deployed ${applySet}`]]
}
