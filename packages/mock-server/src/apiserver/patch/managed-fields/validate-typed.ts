import { MAX_ERROR_TEXT } from '@freshread/core/apiserver'
import type { Atom, ListAtom, MapAtom } from './atom.ts'
import { elementText, type PathElement } from './path-element.ts'
import {
  deduceShape,
  errorLine,
  fieldAtom,
  handleAs,
  itemElement,
  scalarError,
  TypedErrors,
  wrapped,
} from './typed-value.ts'
import { isJsonObject, type JsonObject } from '../../../lib/go/json-object.ts'

/**
 * Checks that a value matches its type (`structured-merge-diff: typed/validate.go`). Throws {@link TypedErrors}.
 * `allowDuplicates` permits repeated items in sets and keyed lists.
 */
export function validateTyped(value: unknown, atom: Atom, allowDuplicates: boolean): void {
  const validate = (explain: boolean): string[] => {
    const lines: string[] = []
    new Validator(lines, allowDuplicates, explain).visit(value, atom, '')
    return lines
  }
  // Validate quickly first, without tracking paths or sorting fields. If that finds an error, validate again to build the
  // full error messages.
  if (validate(false).length > 0) throw new TypedErrors(validate(true))
}

class Validator {
  readonly #lines: string[]
  readonly #allowDuplicates: boolean

  /**
   * Whether to build full error messages, which needs field paths and a sorted traversal. If false, validation stops at
   * the first error.
   */
  readonly #explain: boolean
  /** The total length of the error lines. */
  #textLength = 0

  constructor(lines: string[], allowDuplicates: boolean, explain: boolean) {
    this.#explain = explain
    this.#lines = lines
    this.#allowDuplicates = allowDuplicates
  }

  #report(line: string): void {
    this.#textLength += line.length
    this.#lines.push(line)
  }

  visit(value: unknown, atom: Atom, path: string): void {
    // Stop once the error messages exceed their size limit. Without `#explain`, stop at the first error.
    if (this.#textLength > (this.#explain ? MAX_ERROR_TEXT : 0)) return
    switch (handleAs(atom, deduceShape(atom, value))) {
      case 'scalar': {
        const error = scalarError(atom, value, '')
        if (error !== undefined) this.#report(errorLine(path, error))
        return
      }
      case 'map':
        if (value === null) return
        if (isJsonObject(value)) this.#map(value, atom.map!, path)
        else this.#report(errorLine(path, `expected map, got ${wrapped(value)}`))
        return
      case 'list':
        if (value === null) return
        if (Array.isArray(value)) this.#list(value, atom.list!, path)
        else this.#report(errorLine(path, `expected list, got ${wrapped(value)}`))
        return
      default:
        this.#report(errorLine(path, 'schema error: invalid atom: inlined'))
    }
  }

  #map(value: JsonObject, map: MapAtom, path: string): void {
    // An untyped map accepts any content.
    if (map.untyped) return
    for (const name of this.#explain ? Object.keys(value).sort() : Object.keys(value)) {
      if (value[name] === undefined) continue
      const atom = fieldAtom(map, name)
      if (atom === undefined) {
        // Report only the first unknown field, and skip the rest of the map.
        this.#report(errorLine(`${path}.${name}`, 'field not declared in schema'))
        return
      }
      this.visit(value[name], atom, this.#explain ? `${path}.${name}` : '')
    }
  }

  #list(value: readonly unknown[], list: ListAtom, path: string): void {
    const seen = new Set<PathElement>()
    for (let i = 0; i < value.length; i++) {
      let text = this.#explain ? `[${i}]` : ''
      if (list.associative) {
        let element: PathElement
        try {
          element = itemElement(list, value[i])
        } catch (error) {
          this.#report(errorLine(path, `element ${i}: ${(error as Error).message}`))
          return
        }
        if (this.#explain) text = elementText(element)
        if (seen.has(element) && !this.#allowDuplicates) {
          this.#report(errorLine(path, `duplicate entries for key ${text}`))
        }
        seen.add(element)
      }
      this.visit(value[i], list.element, path + text)
    }
  }
}
