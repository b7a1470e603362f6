import { messageOf } from '@freshread/core/apiserver'
import type { Process } from '../../runtime/process.ts'
import { applyOperator } from '../arithmetic.ts'
import { UnsupportedError, parseInteger, type Commands } from '../command.ts'

const COMPARISONS = new Map(
  Object.entries({ '-eq': '==', '-ne': '!=', '-lt': '<', '-le': '<=', '-gt': '>', '-ge': '>=' }),
)

export const conditionCommands: Commands = {
  true: () => 0,
  false: () => 1,
  test,
  '['(process, args) {
    if (args.at(-1) === ']') return test(process, args.slice(0, -1))
    process.stderr.write('[: missing ]\n')
    return 2
  },
  expr({ stdout }, [left, operator = '', right, ...rest]) {
    if (rest.length > 0 || !/^[-+*/%]$/.test(operator))
      throw new UnsupportedError('anything but one arithmetic operation')
    const result = applyOperator(operator, parseBigInteger(left), parseBigInteger(right))
    stdout.write(`${result}\n`)
    return result === 0n ? 1 : 0
  },
}

export function unaryTest({ fs, tty }: Process, operator: string, operand: string): boolean {
  if (operator === '-n' || operator === '-z') return (operand === '') === (operator === '-z')
  if (operator === '-t') return tty
  if (operator === '-L' || operator === '-h') return fs.lstat(operand)?.type === 'symlink'
  const entry = fs.stat(operand)
  if (['-e', '-r', '-w'].includes(operator)) return entry !== undefined
  if (operator === '-f') return entry?.type === 'file'
  if (operator === '-d') return entry?.type === 'directory'
  if (operator === '-s') return entry !== undefined && (entry.type !== 'file' || entry.data.length > 0)
  if (operator === '-x') return ((entry?.mode ?? 0) & 0o111) !== 0
  throw /^-[a-z]$/i.test(operator)
    ? new UnsupportedError(`operator ${operator}`)
    : new Error(`${operator}: unexpected operator`)
}

export function isIntegerComparison(operator: string): boolean {
  return COMPARISONS.has(operator)
}

export function binaryTest(left: string, operator: string, right: string): boolean {
  if (operator === '=' || operator === '==') return left === right
  if (operator === '!=') return left !== right
  const comparison = COMPARISONS.get(operator)
  if (!comparison) throw new UnsupportedError(`operator ${operator}`)
  return applyOperator(comparison, parseBigInteger(left), parseBigInteger(right)) === 1n
}

function parseBigInteger(text: string | undefined): bigint {
  const value = parseInteger(text)
  return Number.isSafeInteger(value) ? BigInt(value) : BigInt(text!)
}

function test(process: Process, args: readonly string[]): number {
  try {
    return evaluate(process, args) ? 0 : 1
  } catch (error) {
    if (error instanceof UnsupportedError) throw error
    process.stderr.write(`test: ${messageOf(error)}\n`)
    return 2
  }
}

function evaluate(process: Process, args: readonly string[]): boolean {
  const [first = '', second = '', third = ''] = args
  if (args.length <= 1) return first !== ''
  // With up to four arguments, POSIX chooses the meaning by the argument count. Check those forms first, because an
  // operand may look like an operator, as in `[ ! = x ]`.
  if (args.length === 3 && (/^(?:==?|!=)$/.test(second) || isIntegerComparison(second)))
    return binaryTest(first, second, third)
  if (args.length === 4 && first === '!') return !evaluate(process, args.slice(1))
  if (args.length > 2 && args.includes('(') && args.includes(')')) throw new UnsupportedError('a parenthesis')
  for (const operator of ['-o', '-a']) {
    const index = args.slice(0, -1).indexOf(operator, 1)
    if (index < 0) continue
    const results = [args.slice(0, index), args.slice(index + 1)].map((side) => evaluate(process, side))
    return operator === '-o' ? results.includes(true) : !results.includes(false)
  }
  if (first === '!') return !evaluate(process, args.slice(1))
  if (args.length > 3) throw new Error('too many arguments')
  return args.length === 2 ? unaryTest(process, first, second) : binaryTest(first, second, third)
}
