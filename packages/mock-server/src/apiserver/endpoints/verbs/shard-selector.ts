import { goQuote, hexLess, ShardSelector, type ShardKey, type ShardRange } from '@freshread/core/apiserver'
import type { CallExpr, Expr } from '../../../lib/cel/ast.ts'
import { parse } from '../../../lib/cel/parser.ts'
import { Source } from '../../../lib/cel/source.ts'
import { Uint, type Value } from '../../../lib/cel/values.ts'

/** The numbers that upstream's error messages print for each kind of expression (`cel-go: common/ast: ExprKind`). */
const exprKinds: Readonly<Record<Expr['kind'], number>> = {
  unspecified: 0,
  call: 1,
  comprehension: 2,
  ident: 3,
  list: 4,
  literal: 5,
  map: 6,
  select: 7,
  struct: 8,
}

const exclusiveMaximum = '0x10000000000000000'

/**
 * Reads the `shardSelector` of a list or watch (`pkg/sharding/parser.go`): calls of `shardRange()` joined by `||`, such
 * as `shardRange(object.metadata.uid, '0x0000000000000000', '0x8000000000000000')`.
 *
 * @throws Error with upstream's message
 */
export function parseShardSelector(text: string): ShardSelector {
  try {
    return new ShardSelector(rangesOf(text.trim()))
  } catch (error) {
    throw new Error(`invalid shard selector: ${(error as Error).message}`, { cause: error })
  }
}

function rangesOf(text: string): readonly ShardRange[] {
  if (text === '') throw new Error('empty shard selector is not allowed; omit the parameter for unfiltered lists')
  const source = new Source(text)
  const expr = parse(source)
  const [error] = source.errors
  if (error !== undefined) throw new Error(`CEL parse error: ${error.message}`)
  const ranges = [...shardRanges(expr)]
  const { key } = ranges[0]!
  const other = ranges.find((range) => range.key !== key)
  if (other === undefined) return ranges
  throw new Error(`all shard ranges must use the same field, got ${goQuote(key)} and ${goQuote(other.key)}`)
}

function* shardRanges(expr: Expr): Generator<ShardRange> {
  if (expr.kind !== 'call') {
    throw new Error(`unexpected expression kind ${exprKinds[expr.kind]}; expected shardRange() call or || operator`)
  }
  if (expr.fn === '_||_') {
    for (const side of expr.args) yield* shardRanges(side)
  } else if (expr.fn === 'shardRange') {
    yield shardRange(expr)
  } else {
    throw new Error(`unsupported function ${goQuote(expr.fn)}; only shardRange() and || are allowed`)
  }
}

function shardRange({ args }: CallExpr): ShardRange {
  const [field, from, to] = args
  if (args.length !== 3) throw new Error(`shardRange() requires exactly 3 arguments, got ${args.length}`)
  const key = fieldPath(field!)
  if (!isShardKey(key)) {
    throw new Error(`unsupported field path ${goQuote(key)}; supported: object.metadata.uid, object.metadata.namespace`)
  }
  const start = hexLiteral(from!, 'hexStart')
  const end = hexLiteral(to!, 'hexEnd')
  if (!hexLess(start, end)) throw new Error(`shard range start ${start} must be less than end ${end}`)
  return { key, start, end }
}

function isShardKey(path: string): path is ShardKey {
  return path === 'object.metadata.uid' || path === 'object.metadata.namespace'
}

function fieldPath(expr: Expr): string {
  if (expr.kind === 'ident') return expr.name
  if (expr.kind === 'select') return `${fieldPath(expr.operand)}.${expr.field}`
  const kind = exprKinds[expr.kind]
  throw new Error(
    `shardRange() first argument: expected field path (e.g. object.metadata.uid), got expression kind ${kind}`,
  )
}

function hexLiteral(expr: Expr, name: string): string {
  if (expr.kind !== 'literal') {
    throw new Error(`${name} must be a string literal (e.g. '0xff'), got expression kind ${exprKinds[expr.kind]}`)
  }
  const { value } = expr
  if (typeof value !== 'string') throw new Error(`${name} must be a string literal, got ${goType(value)}`)
  if (!value.startsWith('0x')) throw new Error(`${name} must have '0x' prefix, got ${goQuote(value)}`)
  const hex = value.slice(2)
  if (hex === '') throw new Error(`${name}: hex value is required after '0x'`)
  if (hex.length > 17) {
    throw new Error(`${name}: hex value too long (${hex.length} chars, max 17): ${goQuote(hex)}`)
  }
  const strange = Array.from(hex).find((character) => !/^[0-9a-f]$/.test(character))
  if (strange !== undefined) {
    throw new Error(`${name}: invalid hex character ${goQuote(strange)} in ${goQuote(value)}`)
  }
  if (hex.length === 17 && value !== exclusiveMaximum) {
    throw new Error(`${name}: 17-digit hex value must be '${exclusiveMaximum}' (2^64), got ${goQuote(value)}`)
  }
  if (hex.length < 16) {
    const padded = goQuote(`0x${hex.padStart(16, '0')}`)
    throw new Error(`${name} must be a 0x-prefixed 16-digit hex value, got ${goQuote(value)} (did you mean ${padded}?)`)
  }
  return value
}

/** Returns the Go type of a literal, as `%T` prints it. */
function goType(value: Value): string {
  if (typeof value === 'bigint') return 'int64'
  if (typeof value === 'number') return 'float64'
  if (typeof value === 'boolean') return 'bool'
  if (value === null) return 'structpb.NullValue'
  return value instanceof Uint ? 'uint64' : '[]uint8'
}
