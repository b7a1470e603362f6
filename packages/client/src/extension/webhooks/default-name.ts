import type { RuleWithOperations } from '../../types.ts'

/** The API server requires a domain name of at least three segments. */
export const WEBHOOK_NAME: RegExp = /^(?=.{1,253}$)[a-z\d]([a-z\d-]*[a-z\d])?(\.[a-z\d]([a-z\d-]*[a-z\d])?){2,}$/

type Verb = 'mutate' | 'validate'

interface Address {
  readonly group: string
  readonly version: string
  /** The plural, with any subresource after a slash. */
  readonly resource: string
}

/** Do not change this format: deployed operators use these names in their webhook configurations and URL paths. */
export function defaultName(verb: Verb, { group, version, resource }: Address): string {
  const [plural, subresource] = resource.split('/')
  return [verb, subresource, plural, version, group || 'core'].filter(Boolean).join('.')
}

/**
 * A webhook's default name contains the storage version. Returns the corresponding name for each of the other
 * `versions`, or `[]` if the webhook has a custom name.
 */
export function namesInVersions(
  verb: Verb,
  { name, rules = [] }: { readonly name: string; readonly rules?: readonly RuleWithOperations[] | undefined },
  versions: readonly string[],
): string[] {
  const { apiGroups: [group = ''] = [], apiVersions: [own = ''] = [], resources: [resource = ''] = [] } = rules[0] ?? {}
  if (name !== defaultName(verb, { group, version: own, resource })) return []
  return versions.filter((version) => version !== own).map((version) => defaultName(verb, { group, version, resource }))
}
