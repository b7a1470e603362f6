import { restoreDigits } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { moveStringData } from '../values/string-data.ts'
import { checkArguments } from './check-arguments.ts'
import { type Argument, EditConflictError, invalidCall } from './errors.ts'
import { mergeTrees } from './merge-trees.ts'
import { type Members, fromTree, toTree } from './tree.ts'

/** The metadata that an update cannot change. Any other key is passed on, so that the server can report a typo. */
const FIXED_METADATA: readonly string[] = [
  'name',
  'namespace',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'managedFields',
  'selfLink',
]

/**
 * Returns a copy of `current` with the changes that a user made between `original` and `edited`, ready for an update.
 * Whatever the user did not change keeps its current value. It sends no request, and changes no argument.
 *
 * @example
 * ```ts
 * await retryOnConflict(async () => maps.update(mergeEdit(original, edited, await maps.get('settings'))))
 * ```
 * @remarks
 * These rare merges prefer one side without a conflict:
 * - A map that Kubernetes treats as one value, such as a Service's selector, merges by key.
 * - If both sides add the same item or map, and the colleague's has further fields, the colleague's is kept.
 * - If the user empties a list and the colleague removes it, or the reverse, the colleague's form is kept. A custom
 *   resource may tell them apart.
 * - A renamed item, and a changed list without unique names, are the user's as a whole. In a conflict's `merged`, they
 *   can hold values that a colleague has replaced since, or masked ones.
 *
 * @param original the object that the editor was opened with. It may be trimmed or masked, but needs its `uid`
 * @param edited a deep copy of `original`, with the user's changes. Whatever it lacks of `original` is deleted
 * @param current the whole object, as the server has it now
 * @throws EditConflictError if someone else has changed the same thing differently, or has recreated the object
 * @throws TypeError with the code `ERR_EDIT_INVALID` for the user's mistake, such as a changed name, and with
 * `ERR_INVALID_ARG_VALUE` for the program's
 */
export function mergeEdit<Original extends object, Edited extends object, Current extends KubeObject>(
  original: Original,
  edited: Edited,
  current: Current,
): Current {
  const opened: KubeObject = original
  checkArguments(opened, edited, current)
  const hasSecret = [current, opened, edited].some(isSecret)
  const treeOf = (object: object, argument: Argument): Members =>
    toTree(hasSecret ? moveStringData(object) : object, argument)
  const base = treeOf(original, 'original')
  const theirs = treeOf(current, 'current')
  const mine = treeOf(edited, 'edited')

  // A member that neither the original nor the edit has keeps its current value.
  for (const side of [base, mine]) removeFixedFields(side)
  // Editors often hide the status. Without a status subresource, the update would erase it.
  if (!mine.has('status')) base.delete('status')

  const { merged, conflicts } = mergeTrees({ base, mine, theirs })
  if (opened.metadata!.uid !== current.metadata!.uid) conflicts.unshift(['metadata', 'uid'])
  const result = fromTree(merged) as Current
  // A deep copy rounds large integers, which matters where a list or a renamed item comes from `edited` as a whole.
  const ambiguous = restoreDigits(result, fromTree(theirs))?.slice(1).replaceAll('/', '.')
  if (ambiguous) {
    throw invalidCall(
      `edited has lost the last digits of an integer in ${ambiguous}; copy the original with formatManifests() and parseManifests()`,
    )
  }
  if (conflicts.length > 0) throw new EditConflictError(conflicts, current, result)
  return result
}

function removeFixedFields(object: Members): void {
  object.delete('apiVersion')
  object.delete('kind')
  const metadata = object.get('metadata') as Members
  for (const key of FIXED_METADATA) metadata.delete(key)
}

function isSecret({ apiVersion = 'v1', kind }: KubeObject): boolean {
  return apiVersion === 'v1' && kind === 'Secret'
}
