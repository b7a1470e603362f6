import { memoize } from '../../../lib/memoize.ts'

const COMPONENT = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*'
const DOMAIN =
  '(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*|\\[[a-fA-F0-9:]+\\])(?::[0-9]+)?'
const REFERENCE = new RegExp(
  `^(?:${DOMAIN}/)?${COMPONENT}(?:/${COMPONENT})*(?::([\\w][\\w.-]{0,127}))?(@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?$`,
)

/** The maximum length of an image's repository name, which excludes the tag and digest. */
const MAX_NAME = 255

/**
 * Returns the tag of an image reference, or `latest` if the reference has neither a tag nor a digest. Returns `''` if the
 * reference has only a digest or is invalid (`pkg/util/parsers: ParseImageName`).
 */
export function imageTag(image: string): string {
  const match = REFERENCE.exec(image)
  const name = image.replace(/(:[^:/]*)?(@.*)?$/, '')
  if (match === null || name.length > MAX_NAME) return ''
  return match[1] ?? (match[2] === undefined ? 'latest' : '')
}

/** Returns why an image reference is not a canonical one that only a digest pins, if so (`reference.ParseNamed`). */
export function digestProblem(image: string): string | undefined {
  const form = '(<registry>/<repository>@<algorithm>:<digest>)'
  const malformed = (why: string): string => `must be a digest-pinned reference in canonical form ${form}: ${why}`
  const [domain = ''] = /^([^/]*[.:A-Z][^/]*|localhost)\//.exec(image) ?? []
  const rest = image.slice(domain.length)
  const isOfficial = ['', 'docker.io/'].includes(domain) && !rest.includes('/')
  const [repository = ''] = (isOfficial ? `library/${rest}` : rest).split(':', 1)
  if (/[A-Z]/.test(repository))
    return malformed(`invalid reference format: repository name (${repository}) must be lowercase`)
  const match = REFERENCE.exec(image)
  if (match === null) return malformed('invalid reference format')
  if (repository.length > MAX_NAME) return malformed(`repository name must not be more than ${MAX_NAME} characters`)
  if (domain === '' || isOfficial) return malformed('repository name must be canonical')
  if (match[1] !== undefined) return 'must not contain a tag'
  return match[2] === undefined ? `must be pinned by digest ${form}` : undefined
}

/** Returns the default `imagePullPolicy` for an image. Results are cached, because most pods use the same few images. */
export const defaultPullPolicy: (image: string) => 'Always' | 'IfNotPresent' = memoize(
  (image) => (imageTag(image) === 'latest' ? 'Always' : 'IfNotPresent'),
  { most: 500, longest: 200 },
)
