import type { KubeObject } from '@freshread/core'
import { messageOf } from '@freshread/core/apiserver'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'
import { isJsonObject } from '../../../lib/go/json-object.ts'
import { objectAtom, type Atom } from './atom.ts'
import { mergeTyped } from './merge-typed.ts'
import { elementText, fieldElement } from './path-element.ts'
import { fieldAtom } from './typed-value.ts'
import { validateTyped } from './validate-typed.ts'

/**
 * Merges a policy's apply configuration into an object, without changing field ownership
 * (`apiserver: pkg/admission/plugin/policy/mutating/patch: smd.go`). Neither input is modified. Throws if the object or
 * the configuration does not match the schema, or if the configuration sets an atomic list or map.
 */
export function mergeConfiguration(object: KubeObject, applied: unknown, schema: SchemaNode | undefined): unknown {
  const atom = objectAtom(schema)
  within('failed to convert patch object to typed object', () => validateTyped(applied, atom, false))
  const whole = atomicParts(applied, atom, '')
  if (whole.length > 0)
    throw new Error(`invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${whole.join(', ')}`)
  within('failed to convert original object to typed object', () => validateTyped(object, atom, true))
  return within('failed to merge patch', () => mergeTyped(object, applied, atom))
}

function within<T>(where: string, run: () => T): T {
  try {
    return run()
  } catch (error) {
    throw new Error(`${where}: ${messageOf(error)}`, { cause: error })
  }
}

/**
 * Returns the paths of the atomic lists and maps in a configuration. They are rejected, because applying one would replace
 * the object's whole list or map and lose its existing entries.
 */
function atomicParts(value: unknown, atom: Atom | undefined, path: string): readonly string[] {
  if (Array.isArray(value) && atom?.list !== undefined) {
    const { associative, element } = atom.list
    const own = associative ? [] : [path]
    return [...own, ...value.flatMap((item, i) => atomicParts(item, element, `${path}[${i}]`))]
  }
  if (!isJsonObject(value) || atom?.map === undefined) return []
  const { map } = atom
  const inner = Object.entries(value).flatMap(([name, part]) =>
    atomicParts(part, fieldAtom(map, name), path + elementText(fieldElement(name))),
  )
  return map.atomic ? [path, ...inner] : inner
}
