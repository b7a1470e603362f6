import { MAX_ERROR_TEXT } from '../api-errors.ts'
import { goNumber, goQuote } from '../go-text.ts'
import { int64, JSONNumber, setOwn, untypedNumber } from '../json.ts'
import { newYAMLError, YAMLSyntaxError } from './cursor.ts'
import { mapKey, type MapKey } from './map-key.ts'
import type { YAMLNode } from './nodes.ts'
import { resolveScalar, type Resolved } from './resolve.ts'

/** A parsed YAML document. */
export interface ParsedYAML {
  /** The JSON value. Keys and timestamps are strings. */
  readonly value: unknown
  /** `line 7: key "a" already set in map`, in order. */
  readonly duplicates: readonly string[]
}

/** A collection whose children are being decoded. */
interface Frame {
  readonly node: YAMLNode
  /** The child that comes next. */
  at: number
  /** Where the values go. Of a map that is merged into another one, that other one. */
  readonly into: unknown[] | JSONMap
  /** Its values become part of the collection around it. */
  readonly merged: boolean
  /** The alias that led here. */
  readonly alias: YAMLNode | undefined
  /** Of a map: the key whose value comes next. */
  key: MapKey | undefined
  /** With `allowOverrides`: the keys that this map itself has set so far. */
  ownKeys?: Set<string>
}

type JSONMap = Record<string, unknown>

const MERGE = 'tag:yaml.org,2002:merge'

function isMerge({ kind, value, implicit, tag }: YAMLNode): boolean {
  return kind === 'scalar' && value === '<<' && (implicit || tag === MERGE)
}

/**
 * Makes a JSON value of a document as `sigs.k8s.io/yaml` does over `go.yaml.in/yaml/v2: decode.go`: a key that is there
 * twice has its last value. Without recursion; how much aliases may add to a text is bounded as there. Throws a
 * {@link YAMLSyntaxError}.
 */
export class Decoder {
  readonly #frames: Frame[] = []
  readonly #openAliases = new Set<YAMLNode>()
  readonly #resolved = new Map<YAMLNode, Resolved>()
  readonly #duplicates: string[] = []
  /** Characters of {@link #duplicates}. */
  #told = 0
  #result: unknown
  #nodes = 0
  /** Of them, those that aliases brought in. */
  #aliased = 0
  /** What is wrong with a key that JSON cannot have. */
  #noKey: string | undefined
  /** What is wrong with a number that JSON cannot have; it is seen after all keys. */
  #noNumber: string | undefined
  readonly #exact: boolean
  readonly #allowOverrides: boolean
  readonly #onDuplicate: ((map: object, key: string) => void) | undefined

  /** See `parseYAML` for `exact`, `readDocuments` for `allowOverrides`, and `scanDocuments` for `onDuplicate`. */
  constructor(exact: boolean, allowOverrides: boolean, onDuplicate?: (map: object, key: string) => void) {
    this.#onDuplicate = onDuplicate
    this.#exact = exact
    this.#allowOverrides = allowOverrides
  }

  decode(root: YAMLNode): ParsedYAML {
    this.#take(root)
    for (let frame = this.#frames.at(-1); frame !== undefined; frame = this.#frames.at(-1)) this.#step(frame)
    const problem = this.#noKey ?? this.#noNumber
    if (problem !== undefined) throw new YAMLSyntaxError(problem)
    return { value: this.#result, duplicates: this.#duplicates }
  }

  #step(frame: Frame): void {
    const { node, merged } = frame
    const isMergeList = merged && node.kind === 'sequence'
    const child = node.children[isMergeList ? node.children.length - 1 - frame.at : frame.at]
    if (child === undefined) return this.#end(frame)
    frame.at++
    // Maps to be merged are taken from the last: the first ones win.
    if (isMergeList) this.#merge(child, frame.into as JSONMap, false)
    else if (node.kind === 'mapping' && frame.key === undefined && isMerge(child)) {
      this.#merge(node.children[frame.at++]!, frame.into as JSONMap, true)
    } else this.#take(child)
  }

  #merge(node: YAMLNode, into: JSONMap, mayBeList: boolean): void {
    const target = node.kind === 'alias' ? node.children[0]! : node
    if (mayBeList && node.kind === 'sequence') this.#open(node, into, true)
    else if (target.kind === 'mapping') this.#take(node, into)
    else throw newYAMLError('map merge requires map or sequence of maps as the value')
  }

  /** Begins a node; what a scalar is, is known at once. */
  #take(given: YAMLNode, into?: JSONMap): void {
    this.#count()
    let node = given
    let alias: YAMLNode | undefined
    if (node.kind === 'alias') {
      if (this.#openAliases.has(node)) throw newYAMLError(`anchor '${node.value}' value contains itself`)
      alias = node
      this.#openAliases.add(alias)
      node = node.children[0]!
      this.#count()
    }
    if (node.kind !== 'scalar') {
      this.#open(node, into ?? (node.kind === 'sequence' ? [] : {}), into !== undefined, alias)
      return
    }
    const isShared = this.#openAliases.size > 0
    if (alias !== undefined) this.#openAliases.delete(alias)
    const scalar = isShared ? this.#resolveOnce(node) : resolveScalar(node.value, node.tag, node.implicit)
    const frame = this.#frames.at(-1)
    if (frame?.node.kind === 'mapping' && frame.key === undefined) frame.key = mapKey(scalar)
    else this.#deliver(jsonValue(scalar, this.#exact), node)
  }

  /** What a scalar is that aliases may lead to many times. */
  #resolveOnce(node: YAMLNode): Resolved {
    let scalar = this.#resolved.get(node)
    if (scalar === undefined) {
      scalar = resolveScalar(node.value, node.tag, node.implicit)
      this.#resolved.set(node, scalar)
    }
    return scalar
  }

  #open(node: YAMLNode, into: Frame['into'], merged: boolean, alias?: YAMLNode): void {
    this.#frames.push({ node, at: 0, into, merged, alias, key: undefined })
  }

  #end({ node, into, merged, alias }: Frame): void {
    this.#frames.pop()
    if (alias !== undefined) this.#openAliases.delete(alias)
    if (!merged) this.#deliver(into, node)
  }

  /** Puts a value where it belongs in the collection that is open. */
  #deliver(value: unknown, { line }: YAMLNode): void {
    const frame = this.#frames.at(-1)
    if (typeof value === 'number' && !Number.isFinite(value)) {
      this.#noNumber ??= `json: unsupported value: ${goNumber(value)}`
    }
    if (frame === undefined) this.#result = value
    else if (Array.isArray(frame.into)) frame.into.push(value)
    else if (frame.key === undefined) throw newYAMLError(`invalid map key: ${goSyntax(value)}`)
    else {
      const { name, isText, unsupported } = frame.key
      if (unsupported !== undefined) {
        this.#noKey ??= `unsupported map key of type: ${unsupported}, value: ${goSyntax(value)}`
      }
      const isDuplicate = this.#isDuplicate(frame, name)
      if (isDuplicate) this.#onDuplicate?.(frame.into, name)
      // An error message has no room for more.
      if (isDuplicate && this.#told <= MAX_ERROR_TEXT) {
        this.#repeated(`line ${line + 1}: key ${isText ? goQuote(name) : name} already set in map`)
      }
      setOwn(frame.into, name, value)
      frame.key = undefined
    }
  }

  #isDuplicate(frame: Frame, name: string): boolean {
    if (!this.#allowOverrides) return Object.hasOwn(frame.into, name)
    // An aliased map was checked at its anchor.
    if (this.#openAliases.size > 0) return false
    frame.ownKeys ??= new Set()
    if (frame.ownKeys.has(name)) return true
    frame.ownKeys.add(name)
    return false
  }

  /** Notes a key that is there twice. */
  #repeated(text: string): void {
    this.#told += text.length
    this.#duplicates.push(text)
  }

  /** The larger a document becomes, the less of it may come from aliases (`decode.go: allowedAliasRatio`). */
  #count(): void {
    this.#nodes++
    if (this.#openAliases.size > 0) this.#aliased++
    if (this.#aliased <= 100 || this.#nodes <= 1000) return
    const [low, high] = [400_000, 4_000_000]
    const over = Math.min(1, Math.max(0, (this.#nodes - low) / (high - low)))
    if (this.#aliased / this.#nodes > 0.99 - 0.89 * over) {
      throw newYAMLError('document contains excessive aliasing')
    }
  }
}

/** A scalar after its way through JSON, where integers are read as such however they were written. */
function jsonValue({ value }: Resolved, exact: boolean): unknown {
  if (exact && typeof value === 'bigint' && int64(value) === undefined) return new JSONNumber(String(value))
  const isLarge = typeof value === 'bigint' || (Number.isInteger(value) && !Number.isSafeInteger(value))
  return isLarge ? untypedNumber(String(value)) : value
}

/** `%#v` of what YAML was decoded to. */
function goSyntax(value: unknown, inside = false): string {
  if (value === null || value === undefined) return inside ? 'interface {}(nil)' : '<nil>'
  if (typeof value === 'string') return goQuote(value)
  if (typeof value === 'number') return goNumber(value)
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[]interface {}{${value.map((item) => goSyntax(item, true)).join(', ')}}`
  const members = Object.entries(value).map(([key, member]) => `${goQuote(key)}:${goSyntax(member, true)}`)
  return `map[interface {}]interface {}{${members.join(', ')}}`
}
