import type {
  ArithmeticBinary,
  ArithmeticCommandExpansion,
  ArithmeticExpression,
  ArithmeticUnary,
  ArithmeticWord,
} from 'unbash'
import { ScriptError, UnsupportedError, unknownSyntax } from './command.ts'
import type { Shell } from './shell-state.ts'
import { getParameter, isVariableName, setVariable } from './variables.ts'

type Operand = ArithmeticWord | ArithmeticCommandExpansion

const OPERATORS = new Map(
  Object.entries<(a: bigint, b: bigint) => bigint | boolean>({
    '+': (a, b) => a + b,
    '-': (a, b) => a - b,
    '*': (a, b) => a * b,
    '/': (a, b) => a / b,
    '%': (a, b) => a % b,
    '&': (a, b) => a & b,
    '|': (a, b) => a | b,
    '^': (a, b) => a ^ b,
    '<<': (a, b) => a << (b & 63n),
    '>>': (a, b) => a >> (b & 63n),
    '<': (a, b) => a < b,
    '<=': (a, b) => a <= b,
    '>': (a, b) => a > b,
    '>=': (a, b) => a >= b,
    '==': (a, b) => a === b,
    '!=': (a, b) => a !== b,
    ',': (_, b) => b,
  }),
)

/** Applies a binary operator to 64-bit integers. */
export function applyOperator(operator: string, left: bigint, right: bigint): bigint {
  const apply = OPERATORS.get(operator)
  if (!apply) throw new UnsupportedError(`operator ${operator}`)
  if (right === 0n && (operator === '/' || operator === '%')) throw new ScriptError('Division by zero')
  return BigInt.asIntN(64, BigInt(apply(left, right)))
}

/** Parses a decimal, octal (`010`) or hexadecimal (`0x10`) constant, or a decimal one in bash's form `10#08`. */
export function parseConstant(text: string): bigint {
  const [, sign, digits] = /^([-+]?)([1-9]\d{0,19}|0[0-7]{0,22}|0x[\da-f]{1,16}|10#\d{1,20})$/i.exec(text) ?? []
  if (digits === undefined) throw new Error(`arithmetic syntax error: ${text}`)
  const value = BigInt(digits.replace(/^0(?=\d)/, '0o').replace('10#', ''))
  return BigInt.asIntN(64, sign === '-' ? -value : value)
}

/** Evaluates `$((...))`. */
export class Arithmetic {
  readonly #shell: Shell
  readonly #expand: (operand: Operand) => Promise<string>

  constructor(shell: Shell, expand: (operand: Operand) => Promise<string>) {
    this.#shell = shell
    this.#expand = expand
  }

  async evaluate(node: ArithmeticExpression | undefined): Promise<bigint> {
    if (!node) return 0n
    switch (node.type) {
      case 'ArithmeticGroup':
        return this.evaluate(node.expression)
      case 'ArithmeticTernary':
        return this.evaluate((await this.evaluate(node.test)) ? node.consequent : node.alternate)
      case 'ArithmeticBinary':
        return this.#binary(node)
      case 'ArithmeticUnary':
        return this.#unary(node)
      case 'ArithmeticWord':
      case 'ArithmeticCommandExpansion':
        // The parser represents a missing operand as an empty word instead of reporting an error, so report the error
        // here.
        if (node.type === 'ArithmeticWord' && node.value === '')
          throw new Error('arithmetic syntax error: missing operand')
        return this.#number(await this.#expand(node))
      default:
        throw unknownSyntax(node)
    }
  }

  #number(word: string): bigint {
    const text = (isVariableName(word) ? (getParameter(this.#shell, word) ?? '') : word).trim()
    return parseConstant(text || '0')
  }

  async #binary({ operator, left, right }: ArithmeticBinary): Promise<bigint> {
    if (operator === '=') return this.#assign(left, await this.evaluate(right))
    const first = await this.evaluate(left)
    if (operator === '&&') return BigInt(first !== 0n && (await this.evaluate(right)) !== 0n)
    if (operator === '||') return BigInt(first !== 0n || (await this.evaluate(right)) !== 0n)
    const isAssignment = operator.endsWith('=') && !OPERATORS.has(operator)
    const result = applyOperator(isAssignment ? operator.slice(0, -1) : operator, first, await this.evaluate(right))
    return isAssignment ? this.#assign(left, result) : result
  }

  async #unary({ operator, operand, prefix }: ArithmeticUnary): Promise<bigint> {
    const value = await this.evaluate(operand)
    if (operator === '!') return BigInt(value === 0n)
    if (operator === '~') return ~value
    if (operator !== '++' && operator !== '--') return applyOperator(operator, 0n, value)
    const updated = this.#assign(operand, applyOperator(operator[0]!, value, 1n))
    return prefix ? updated : value
  }

  #assign(target: ArithmeticExpression, value: bigint): bigint {
    if (target.type !== 'ArithmeticWord') throw new Error('arithmetic syntax error: expected a variable')
    setVariable(this.#shell, target.value, String(value))
    return value
  }
}
