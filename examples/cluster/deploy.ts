import { waitForRollout, type KubeClient } from '@freshread/client'

/** Rolls out an image to the Deployment's first container. If that fails, restores the previous image and throws. */
export async function deploy(kube: KubeClient, name: string, image: string): Promise<void> {
  const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
  const setImage = (value: string | undefined): Promise<unknown> =>
    deployments.patch(name, [{ op: 'replace', path: '/spec/template/spec/containers/0/image', value }], 'json')

  const previous = (await deployments.get(name)).spec?.template?.spec?.containers?.[0]?.image
  await setImage(image)
  try {
    await waitForRollout(deployments, name)
  } catch (cause) {
    await setImage(previous)
    await waitForRollout(deployments, name)
    throw new Error(`${image} did not become ready; rolled back to ${previous}`, { cause })
  }
}
