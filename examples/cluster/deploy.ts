import { controllerOf, matchSelector, waitForRollout, type KubeClient } from '@freshread/client'
import type { Deployment, ReplicaSet } from '@freshread/client/types'

const path = '/spec/template/spec/containers/0/image'
const namespace = 'default'
const imageOf = ({ spec }: Deployment | ReplicaSet): string | undefined => spec?.template?.spec?.containers[0]?.image
const revisionOf = (set: ReplicaSet): number => Number(set.metadata?.annotations?.['deployment.kubernetes.io/revision'])

/**
 * Rolls out an image to the Deployment's first container. If the rollout exceeds its progress deadline, restores the
 * previous image and throws. Any other error, such as a timeout, leaves the new image in place, and you can
 * repeat the call.
 */
export async function deploy(kube: KubeClient, name: string, image: string, timeoutMs = 1_800_000): Promise<void> {
  const deployments = kube.resource('apps/v1', 'deployments', { namespace })
  const deployment = await deployments.get(name)
  let stored = imageOf(deployment)

  async function rollOut(to: string | undefined): Promise<void> {
    // The test fails with 422 if someone else has set another image meanwhile.
    const operations = [
      { op: 'test', path, value: stored },
      { op: 'replace', path, value: to },
    ] as const
    // An admission webhook may rewrite the image, for example to pin its digest.
    stored = imageOf(await deployments.patch(name, operations, 'json'))
    const running = imageOf(await waitForRollout(deployments, name, { timeoutMs }))
    if (running !== stored) throw new Error(`Someone else has replaced ${to} with ${running}`)
  }

  try {
    await rollOut(image)
  } catch (cause) {
    if ((cause as { code?: unknown }).code !== 'ERR_ROLLOUT_FAILED') throw cause
    // A repeated call, as after a lost response, finds the new image already in place.
    const previous = stored === imageOf(deployment) ? await previousImage(kube, deployment) : imageOf(deployment)
    if (previous === undefined || previous === stored) throw cause
    await rollOut(previous).catch((error: unknown) => {
      throw new AggregateError([error], `${image} did not become ready, and the rollback to ${previous} failed`, {
        cause,
      })
    })
    throw new Error(`${image} did not become ready; rolled back to ${previous}`, { cause })
  }
}

/** Returns the image of the revision before the newest. */
async function previousImage(kube: KubeClient, { metadata, spec }: Deployment): Promise<string | undefined> {
  const replicaSets = kube.resource('apps/v1', 'replicasets', { namespace })
  const { items } = await replicaSets.list({ labelSelector: matchSelector(spec.selector) }).all()
  const history = items.filter((set) => controllerOf(set)?.uid === metadata?.uid)
  const [, previous] = history.toSorted((a, b) => revisionOf(b) - revisionOf(a))
  return previous && imageOf(previous)
}
