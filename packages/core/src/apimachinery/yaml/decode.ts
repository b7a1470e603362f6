import { MAX_ERROR_TEXT } from '../api-errors.ts'
import { goNumber, goQuote } from '../go-text.ts'
import { int64, JSONNumber, setOwn, untypedNumber } from '../json.ts'
import { newYAMLError, YAMLSyntaxError } from './cursor.ts'
import { mapKey, type MapKey } from './map-key.ts'
import type { YAMLNode } from './nodes.ts'
import { resolveScalar, type Resolved } from './resolve.ts'

/** A parsed YAML document. */
export interface ParsedYAML {
  /** The document as a JSON value. Map keys and timestamps are converted to strings. */
  readonly value: unknown
  /** The duplicate key errors in input order, such as `line 7: key "a" already set in map`. */
  readonly duplicates: readonly string[]
}

/** A collection whose children are being decoded. */
interface Frame {
  readonly node: YAMLNode
  /** The index of the next child. */
  at: number
  /**
   * The array or object that receives the decoded children. For a map under a merge key (`<<`), this is the enclosing
   * map.
   */
  readonly into: unknown[] | JSONMap
  /** Whether this node is under a merge key (`<<`), so that its entries are added to the enclosing map. */
  readonly merged: boolean
  /** The alias (`*name`) that referred to this node, or `undefined` if the node was reached directly. */
  readonly alias: YAMLNode | undefined
  /** In a map, the key whose value comes next. */
  key: MapKey | undefined
  /**
   * The keys written directly in this map so far, without those merged in by `<<`. With `allowOverrides`, duplicates
   * are detected against this set.
   */
  ownKeys?: Set<string>
}

/** Receives a repeated key and its 1-based line, before the key's earlier value is overwritten. */
export type OnDuplicate = (map: object, key: string, line: number) => void

type JSONMap = Record<string, unknown>

const MERGE = 'tag:yaml.org,2002:merge'

function isMerge({ kind, value, implicit, tag }: YAMLNode): boolean {
  return kind === 'scalar' && value === '<<' && (implicit || tag === MERGE)
}

/**
 * Converts a YAML document to a JSON value, like `sigs.k8s.io/yaml` and `go.yaml.in/yaml/v2: decode.go`, but without
 * recursion. If a key is repeated, its last value wins. Alias expansion is limited as in go-yaml. Throws a
 * {@link YAMLSyntaxError} if the document cannot be converted.
 */
export class Decoder {
  readonly #frames: Frame[] = []
  readonly #openAliases = new Set<YAMLNode>()
  readonly #resolved = new Map<YAMLNode, Resolved>()
  readonly #duplicates: string[] = []
  /** The total length of the messages in {@link #duplicates}. */
  #duplicatesLength = 0
  #result: unknown
  #nodes = 0
  /** The number of decoded nodes that came from aliases. */
  #aliased = 0
  /** The error for the first key that JSON cannot represent. */
  #keyError: string | undefined
  /**
   * The error for the first number that JSON cannot represent, such as `.inf`. It is thrown only if there is no
   * `#keyError`.
   */
  #numberError: string | undefined
  readonly #exact: boolean
  readonly #allowOverrides: boolean
  readonly #onDuplicate: OnDuplicate | undefined

  /** The parameters are documented in index.ts, on `parseYAML` and `ReadOptions`. */
  constructor(exact: boolean, allowOverrides: boolean, onDuplicate?: OnDuplicate) {
    this.#onDuplicate = onDuplicate
    this.#exact = exact
    this.#allowOverrides = allowOverrides
  }

  decode(root: YAMLNode): ParsedYAML {
    this.#startNode(root)
    for (let frame = this.#frames.at(-1); frame !== undefined; frame = this.#frames.at(-1)) this.#step(frame)
    const problem = this.#keyError ?? this.#numberError
    if (problem !== undefined) throw new YAMLSyntaxError(problem)
    return { value: this.#result, duplicates: this.#duplicates }
  }

  #step(frame: Frame): void {
    const { node, merged } = frame
    const isMergeList = merged && node.kind === 'sequence'
    const child = node.children[isMergeList ? node.children.length - 1 - frame.at : frame.at]
    if (child === undefined) return this.#end(frame)
    frame.at++
    // In `<<: [a, b]`, earlier maps take precedence, so the list is merged from last to first.
    if (isMergeList) this.#merge(child, frame.into as JSONMap, false)
    else if (node.kind === 'mapping' && frame.key === undefined && isMerge(child)) {
      this.#merge(node.children[frame.at++]!, frame.into as JSONMap, true)
    } else this.#startNode(child)
  }

  #merge(node: YAMLNode, into: JSONMap, mayBeList: boolean): void {
    const target = node.kind === 'alias' ? node.children[0]! : node
    if (mayBeList && node.kind === 'sequence') this.#open(node, into, true)
    else if (target.kind === 'mapping') this.#startNode(node, into)
    else throw newYAMLError('map merge requires map or sequence of maps as the value')
  }

  /** Starts decoding a node. A scalar is decoded immediately, and a collection pushes a frame. */
  #startNode(given: YAMLNode, into?: JSONMap): void {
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

  /** Resolves a scalar and caches the result, because aliases may refer to it many times. */
  #resolveOnce(node: YAMLNode): Resolved {
    return this.#resolved.getOrInsertComputed(node, () => resolveScalar(node.value, node.tag, node.implicit))
  }

  #open(node: YAMLNode, into: Frame['into'], merged: boolean, alias?: YAMLNode): void {
    this.#frames.push({ node, at: 0, into, merged, alias, key: undefined })
  }

  #end({ node, into, merged, alias }: Frame): void {
    this.#frames.pop()
    if (alias !== undefined) this.#openAliases.delete(alias)
    if (!merged) this.#deliver(into, node)
  }

  /** Adds a decoded value to the innermost open collection. */
  #deliver(value: unknown, { line }: YAMLNode): void {
    const frame = this.#frames.at(-1)
    if (typeof value === 'number' && !Number.isFinite(value)) {
      this.#numberError ??= `json: unsupported value: ${goNumber(value)}`
    }
    if (frame === undefined) this.#result = value
    else if (Array.isArray(frame.into)) frame.into.push(value)
    else if (frame.key === undefined) throw newYAMLError(`invalid map key: ${goSyntax(value)}`)
    else {
      const { name, isText, unsupported } = frame.key
      if (unsupported !== undefined) {
        this.#keyError ??= `unsupported map key of type: ${unsupported}, value: ${goSyntax(value)}`
      }
      const isDuplicate = this.#isDuplicate(frame, name)
      // A block value starts below its key, so take the line from the key's node.
      if (isDuplicate) this.#onDuplicate?.(frame.into, name, frame.node.children[frame.at - 2]!.line + 1)
      // Stop collecting duplicate key errors once their total length exceeds the limit for an error message.
      if (isDuplicate && this.#duplicatesLength <= MAX_ERROR_TEXT) {
        this.#recordDuplicate(`line ${line + 1}: key ${isText ? goQuote(name) : name} already set in map`)
      }
      setOwn(frame.into, name, value)
      frame.key = undefined
    }
  }

  #isDuplicate(frame: Frame, name: string): boolean {
    if (!this.#allowOverrides) return Object.hasOwn(frame.into, name)
    // Do not report duplicates while an alias is being expanded. They were already reported where the anchor was
    // defined.
    if (this.#openAliases.size > 0) return false
    frame.ownKeys ??= new Set()
    if (frame.ownKeys.has(name)) return true
    frame.ownKeys.add(name)
    return false
  }

  #recordDuplicate(text: string): void {
    this.#duplicatesLength += text.length
    this.#duplicates.push(text)
  }

  /**
   * Counts a decoded node, and throws if too many of the nodes so far came from expanding aliases. The allowed share
   * falls from 99% to 10% as the document grows (`decode.go: allowedAliasRatio`).
   */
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

/**
 * Returns a scalar's value as it would be after encoding it as JSON and parsing it again. For example, the float `1e18`
 * becomes an integer.
 */
function jsonValue({ value }: Resolved, exact: boolean): unknown {
  if (exact && typeof value === 'bigint' && int64(value) === undefined) return new JSONNumber(String(value))
  const isLarge = typeof value === 'bigint' || (Number.isInteger(value) && !Number.isSafeInteger(value))
  return isLarge ? untypedNumber(String(value)) : value
}

/** Formats a decoded value like Go's `%#v`. */
function goSyntax(value: unknown, inside = false): string {
  if (value === null || value === undefined) return inside ? 'interface {}(nil)' : '<nil>'
  if (typeof value === 'string') return goQuote(value)
  if (typeof value === 'number') return goNumber(value)
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[]interface {}{${value.map((item) => goSyntax(item, true)).join(', ')}}`
  const members = Object.entries(value).map(([key, member]) => `${goQuote(key)}:${goSyntax(member, true)}`)
  return `map[interface {}]interface {}{${members.join(', ')}}`
}
