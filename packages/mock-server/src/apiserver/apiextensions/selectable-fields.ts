import { setOwn } from '@freshread/core/apiserver'
import type { KubeObject } from '@freshread/core'
import { goValue } from '../../lib/go/text.ts'
import { parseJsonPath } from './json-path.ts'
import type { SelectableField } from './types.ts'

/**
 * Returns a function that reads an object's selectable fields
 * (`pkg/registry/customresource/strategy.go: selectableFields`).
 */
export function selectableFieldReader(
  fields: readonly SelectableField[],
): (object: KubeObject) => Readonly<Record<string, string>> {
  const paths = fields.map(({ jsonPath = '' }) => ({ name: fieldName(jsonPath), path: parseJsonPath(jsonPath) }))
  return (object) => {
    const values: Record<string, string> = {}
    for (const { name, path } of paths) {
      const value = path.find(object)[0] ?? null
      setOwn(values, name, value === null ? '' : goValue(value))
    }
    return values
  }
}

/** Converts a path to its name in field selectors: `.spec.color` becomes `spec.color`. */
export function fieldName(jsonPath: string): string {
  return jsonPath.startsWith('.') ? jsonPath.slice(1) : jsonPath
}
