import { pathToFileURL } from 'node:url'
import { messageOf } from '@freshread/core/apiserver'
import type { Images } from '../cluster/kubelet/container-api.ts'
import { validateImages } from '../cluster/kubelet/validate-images.ts'

/** Imports the module that was passed to `--images`, and returns its validated default export. */
export async function loadImages(path: string | undefined): Promise<Images> {
  if (path === undefined) return {}
  try {
    const { default: images } = (await import(pathToFileURL(path).href)) as { default?: Images }
    if (!images) throw new Error('expected a default export, such as: export default { nginx: (container) => {} }')
    validateImages(images)
    return images
  } catch (error) {
    throw new Error(`--images ${path}: ${messageOf(error)}`, { cause: error })
  }
}
