import { waitForRollout, type KubeClient } from '@freshread/client'
import type { Deployment } from '@freshread/client/types'

const path = '/spec/template/spec/containers/0/image'
const imageOf = ({ spec }: Deployment): string | undefined => spec.template.spec?.containers[0]?.image

/**
 * Rolls out an image to the Deployment's first container. If the rollout exceeds its progress deadline, restores the
 * previous image and throws. Any other error, such as a timeout, leaves the new image in place.
 */
export async function deploy(kube: KubeClient, name: string, image: string, timeoutMs = 1_800_000): Promise<void> {
  const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
  const previous = imageOf(await deployments.get(name))
  let stored = previous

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
    // A repeated call finds the new image already in place, and cannot know the one before it.
    if (stored === previous) throw cause
    await rollOut(previous).catch((error: unknown) => {
      throw new AggregateError([error], `${image} did not become ready, and the rollback to ${previous} failed`, {
        cause,
      })
    })
    throw new Error(`${image} did not become ready; rolled back to ${previous}`, { cause })
  }
}
