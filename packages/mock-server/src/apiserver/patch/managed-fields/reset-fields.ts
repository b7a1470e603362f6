import { onceForEach } from '../../../lib/memoize.ts'
import type { Strategy } from '../../resources/strategy.ts'
import { FieldSet } from './field-set.ts'
import { fieldElement } from './path-element.ts'

type Paths = readonly (readonly string[])[]

/** The parts of a resource that determine which fields the server resets on a write, such as `status` on an update. */
export interface ResettingResource {
  readonly builtIn: boolean
  readonly subresources: ReadonlyMap<string, unknown>
  readonly strategy: Pick<Strategy, 'resetFields' | 'statusKeepsMetadata'>
}

/** Removes the fields that a write cannot change, because the server resets them (`rest.ResetFieldsStrategy`). */
export type FieldFilter = (set: FieldSet) => FieldSet

const NONE: Paths = []
const STATUS: Paths = [['status']]
const SPEC: Paths = [['spec']]
const SPEC_AND_METADATA: Paths = [['spec'], ['metadata']]

/**
 * Returns a filter that removes the fields that the server resets on a write to this resource or subresource
 * (`GetResetFields` of upstream's strategy).
 */
export function resetFieldsFilter(resource: ResettingResource, subresource: string): FieldFilter {
  return filterOf(resetPaths(resource, subresource))
}

const filterOf = onceForEach((paths: Paths): FieldFilter => {
  if (paths.length === 0) return (set) => set
  const excluded = FieldSet.of(...paths.map((path) => path.map(fieldElement)))
  return onceForEach((set: FieldSet) => set.recursiveDifference(excluded))
})

function resetPaths({ builtIn, subresources, strategy }: ResettingResource, subresource: string): Paths {
  const own = strategy.resetFields?.[subresource]
  if (own !== undefined) return own
  switch (subresource) {
    case '':
      return subresources.has('status') ? STATUS : NONE
    case 'status':
      return builtIn && strategy.statusKeepsMetadata !== true ? SPEC : SPEC_AND_METADATA
    default:
      return NONE
  }
}
