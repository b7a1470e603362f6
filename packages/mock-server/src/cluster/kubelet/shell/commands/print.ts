import { concatBytes } from '../../../../lib/concat-bytes.ts'
import { toBytes } from '../../runtime/bytes.ts'
import type { Process } from '../../runtime/process.ts'
import { splitPath } from '../../runtime/volume.ts'
import { parseConstant } from '../arithmetic.ts'
import { UnsupportedError, parseInteger, type Commands } from '../command.ts'

const ESCAPES: Readonly<Record<string, number>> = {
  a: 7,
  b: 8,
  t: 9,
  n: 10,
  v: 11,
  f: 12,
  r: 13,
  e: 27,
  E: 27,
  '\\': 92,
}
const RADIXES: Readonly<Record<string, number>> = { d: 10, i: 10, u: 10, o: 8, x: 16 }
/**
 * `seq` and `yes` write their output in batches of this many lines. Each batch counts as one command in `CpuQuota`, so
 * that endless output is throttled like a busy loop.
 */
const LINES_PER_STEP = 10

export const printCommands: Commands = {
  echo({ stdout }, args) {
    const firstWord = [...args, ''].findIndex((arg) => !/^-[neE]+$/.test(arg))
    const flags = args.slice(0, firstWord).join('')
    const text = args.slice(firstWord).join(' ') + (flags.includes('n') ? '' : '\n')
    stdout.write(flags.includes('e') ? decodeEchoEscapes(text) : text)
  },
  printf({ stdout }, args) {
    if (args[0] === '-v') throw new UnsupportedError('option -v')
    const [format = '', ...values] = args.slice(args[0] === '--' ? 1 : 0)
    const pieces = format.split(/(%[-\d.]*.?)/s)
    let used = 0
    const next = (): string => values[used++] ?? ''
    // The format repeats until it has consumed all values.
    do
      stdout.write(concatBytes(pieces.map((piece, index) => (index % 2 ? convert(piece, next) : decodeEscapes(piece)))))
    while (used > 0 && used < values.length)
  },
  seq(process, args) {
    if (args.some((arg) => /^-\D/.test(arg))) throw new UnsupportedError(`option ${args[0]}`)
    const [first = 1, step = 1] = args.slice(0, -1).map(parseInteger)
    const count = Math.floor((parseInteger(args.at(-1)) - first) / step) + 1
    return generateLines(process, count, (index) => String(first + index * step))
  },
  yes: (process, args) => generateLines(process, Infinity, () => args.join(' ') || 'y'),
  basename({ stdout }, [path = '', suffix]) {
    const name = path.split('/').findLast(Boolean) ?? path
    stdout.write(`${suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name}\n`)
  },
  dirname({ stdout }, [path = '']) {
    stdout.write(`${splitPath(path.replace(/\/$/, ''))[0] || (path.startsWith('/') ? '/' : '.')}\n`)
  },
}

/** Decodes backslash escapes. It returns bytes, because an escape such as `\xff` may not be valid UTF-8. */
export function decodeEscapes(text: string): Uint8Array {
  const pieces = text.split(/\\([abtnvfreE\\]|[0-7]{1,3}|x[\da-fA-F]{1,2}|u[\da-fA-F]{1,4}|U[\da-fA-F]{1,8})/)
  return concatBytes(pieces.map((piece, index) => (index % 2 ? decodeEscape(piece) : toBytes(piece))))
}

/**
 * Decodes the escapes of `echo -e` and of printf's `%b`. Unlike `decodeEscapes`, it accepts an octal escape with a
 * leading zero and three more digits, such as `\0101`.
 */
function decodeEchoEscapes(text: string): Uint8Array {
  if (text.replaceAll('\\\\', '').includes('\\c')) throw new UnsupportedError('the escape \\c')
  return decodeEscapes(text.replaceAll(/(\\\\)|(\\)0(?=[0-7]{3})/g, '$1$2'))
}

function decodeEscape(code: string): Uint8Array {
  const number = ESCAPES[code] ?? (/^\d/.test(code) ? parseInt(code, 8) : parseInt(code.slice(1), 16))
  return /^u/i.test(code) ? toBytes(String.fromCodePoint(number)) : Uint8Array.of(number)
}

function convert(specifier: string, next: () => string): Uint8Array {
  if (specifier === '%%') return toBytes('%')
  if (specifier === '%b') return decodeEchoEscapes(next())
  const [, flag, width, precision, type] = /^%([-0]?)(\d{0,7})(?:\.(\d{1,7}))?([sfdiuox])$/.exec(specifier) ?? []
  if (!type) throw new UnsupportedError(`format ${specifier}`)
  let text = next()
  if (type === 's') text = text.slice(0, Number(precision ?? Infinity))
  else if (type === 'f') text = Number(text).toFixed(Number(precision ?? 6))
  else text = formatInteger(text.trim() || '0', type, Number(precision ?? 0))
  if (flag === '-') return toBytes(text.padEnd(Number(width)))
  if (flag === '' || type === 's') return toBytes(text.padStart(Number(width)))
  return toBytes(
    text.startsWith('-') ? `-${text.slice(1).padStart(Number(width) - 1, '0')}` : text.padStart(Number(width), '0'),
  )
}

function formatInteger(text: string, type: string, minDigits: number): string {
  if (/^['"]/.test(text)) throw new UnsupportedError('the code of a character')
  const value = 'di'.includes(type) ? parseConstant(text) : BigInt.asUintN(64, parseConstant(text))
  return value.toString(RADIXES[type]).replace(/\w+/, (digits) => digits.padStart(minDigits, '0'))
}

async function generateLines(
  { cpu, signal, stdout }: Process,
  count: number,
  line: (index: number) => string,
): Promise<void> {
  for (let start = 0; start < count && !signal.aborted; start += LINES_PER_STEP) {
    stdout.write(
      Array.from({ length: Math.min(LINES_PER_STEP, count - start) }, (_, offset) => `${line(start + offset)}\n`).join(
        '',
      ),
    )
    await cpu.spend(signal)
  }
}
