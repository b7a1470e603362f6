import { memoize } from '../../../lib/memoize.ts'

const COMPONENT = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*'
const DOMAIN =
  '(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*|\\[[a-fA-F0-9:]+\\])(?::[0-9]+)?'
const REFERENCE = new RegExp(
  `^(?:${DOMAIN}/)?${COMPONENT}(?:/${COMPONENT})*(?::([\\w][\\w.-]{0,127}))?(@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?$`,
)

/** Of a repository. */
const MAX_NAME = 255

/**
 * The tag that an image reference names: `latest` when it has neither tag nor digest, `''` when it has only a digest
 * or is no reference (`pkg/util/parsers: ParseImageName`).
 */
export function imageTag(image: string): string {
  const match = REFERENCE.exec(image)
  const name = image.replace(/(:[^:/]*)?(@.*)?$/, '')
  if (match === null || name.length > MAX_NAME) return ''
  return match[1] ?? (match[2] === undefined ? 'latest' : '')
}

/** When to pull an image whose container does not say. Few images are in most pods. */
export const defaultPullPolicy: (image: string) => 'Always' | 'IfNotPresent' = memoize(
  (image) => (imageTag(image) === 'latest' ? 'Always' : 'IfNotPresent'),
  { most: 500, longest: 200 },
)
