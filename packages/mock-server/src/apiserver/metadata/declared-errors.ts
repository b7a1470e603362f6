import { declared, invalid, required, type FieldError } from '@freshread/core/apiserver'
import type { Resource } from '../resources/resource.ts'

/*
 * Upstream checks some metadata twice: by hand, and through the `+k8s:` tags in `apimachinery: meta/v1/types.go`. Where
 * the tags are enforced, their errors replace the handwritten ones, with less detail and in the order of the fields.
 */

const IMMUTABLE = ['uid', 'creationTimestamp', 'deletionTimestamp', 'deletionGracePeriodSeconds']
const ORDER = ['uid', 'generation', ...IMMUTABLE.slice(1), 'ownerReferences', 'managedFields']
const EXTENSION_GROUPS = new Set(['apiextensions.k8s.io', 'apiregistration.k8s.io'])

/** Whether a kind's strategy enforces the tags. If not, its own validation checks the metadata against them. */
export function isDeclarative({ builtIn, group }: Resource): boolean {
  return builtIn && !EXTENSION_GROUPS.has(group)
}

/** Returns the metadata errors of a kind that {@link isDeclarative}. Those from tags follow the errors in other fields. */
export function declarativeMetaErrors(errors: FieldError[]): FieldError[] {
  return replaceErrors(errors, 'metadata', declared)
}

/** Returns the metadata errors of any other kind, or of an embedded resource (`ValidateObjectMetaDeclaratively`). */
export function customMetaErrors(errors: FieldError[], path = 'metadata'): FieldError[] {
  return replaceErrors(errors, path, (error) => error)
}

function replaceErrors(errors: FieldError[], path: string, mark: (error: FieldError) => FieldError): FieldError[] {
  if (errors.length === 0) return errors
  const byHand: FieldError[] = []
  const byField = new Map(ORDER.map((name): [string, FieldError[]] => [name, []]))
  for (const error of errors) {
    const [name = ''] = error.field.slice(path.length + 1).split('[', 1)
    const replacement = byField.has(name) ? declaredForm(name, error) : undefined
    if (replacement === undefined) byHand.push(error)
    else byField.get(name)!.push(mark(replacement))
  }
  return byHand.concat(...byField.values())
}

/** Returns the declarative error that replaces `error` in the field `name`, if a tag covers it. */
function declaredForm(name: string, error: FieldError): FieldError | undefined {
  if (IMMUTABLE.includes(name)) return invalid(error.field, null, 'field is immutable')
  if (error.type === 'FieldValueRequired') return required(error.field, '')
  const isKept = name === 'generation' ? error.body.endsWith(' 0') : error.type === 'FieldValueNotSupported'
  return isKept ? error : undefined
}
