import { describeValue } from '../../lib/validate.ts'

/** The objects whose uid or namespace hashes into one of several ranges. */
export interface Shard {
  readonly field: 'uid' | 'namespace'
  /** Whether an object belongs to the shard, given its uid or namespace (whichever `field` names). */
  includes(value: string): boolean
}

const BOUND = String.raw`\s*['"](0x[\da-f]{16}|0x10{16})['"]\s*`
const RANGE = new RegExp(
  String.raw`^[\s(]*shardRange\s*\(\s*object\.metadata\.(uid|namespace)\s*,${BOUND},${BOUND}\)[\s)]*$`,
)
const EXAMPLE = "shardRange(object.metadata.uid, '0x0000000000000000', '0x8000000000000000')"

const FNV_OFFSET_BASIS = 0xcbf29ce484222325n
const FNV_PRIME = 0x100000001b3n

/**
 * Compiles a shard selector with the meaning that the API server gives it. An empty one returns `undefined`.
 *
 * @throws TypeError for an invalid selector
 */
export function parseShardSelector(selector: string | undefined): Shard | undefined {
  if (selector === undefined || selector === '') return undefined
  const invalid = (remedy: string): TypeError =>
    new TypeError(`Invalid shard selector ${describeValue(selector)}: ${remedy}`)
  if (typeof selector !== 'string') throw invalid('expected a string')
  const ranges = selector.split('||').map((term) => {
    const [, field, start, end] = RANGE.exec(term) ?? []
    if (!start || !end) throw invalid(`expected ranges such as ${EXAMPLE}, joined by ||`)
    if (BigInt(start) >= BigInt(end)) throw invalid(`the start ${start} must be less than the end ${end}`)
    return { field: field as Shard['field'], start: BigInt(start), end: BigInt(end) }
  })
  const { field } = ranges[0]!
  if (ranges.some((range) => range.field !== field)) throw invalid('all ranges must use the same field')
  return {
    field,
    includes(value) {
      const hash = fnv1a(value)
      return ranges.some(({ start, end }) => start <= hash && hash < end)
    },
  }
}

export function isInShard(
  shard: Shard | undefined,
  metadata: { readonly uid?: string; readonly namespace?: string } | undefined,
): boolean {
  return !shard || shard.includes(metadata?.[shard.field] ?? '')
}

/** The 64-bit FNV-1a hash. It treats each character as one byte, because uids and namespaces are ASCII. */
function fnv1a(text: string): bigint {
  let hash = FNV_OFFSET_BASIS
  for (let index = 0; index < text.length; index++) {
    hash = BigInt.asUintN(64, (hash ^ BigInt(text.charCodeAt(index))) * FNV_PRIME)
  }
  return hash
}
