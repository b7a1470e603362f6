import { compareUtf8 } from '@freshread/core/apiserver'
import { RE2JS } from 're2js'
import { matchString } from '../../../../lib/go/regexp.ts'
import {
  UnsupportedError,
  forEachInput,
  forEachLine,
  openOutput,
  parseInteger,
  parseOptions,
  writeLines,
  type Commands,
} from '../command.ts'
import { compile, fromBasicRegexp } from '../patterns.ts'
import { decodeEscapes } from './print.ts'

const CHARACTER_CLASSES = new Map(Object.entries({ lower: 'a-z', upper: 'A-Z', digit: '0-9', space: '\t-\r ' }))
const HYPHEN = 0x2d

/** Commands that select or transform text. */
export const filterCommands: Commands = {
  async grep(process, args) {
    const { options, allOptions, operands: paths } = parseOptions(args, 'EFciqvwxe:')
    const expressions = options.has('e')
      ? allOptions.flatMap(([letter, value]) => (letter === 'e' ? [value] : []))
      : paths.splice(0, 1)
    if (expressions.length === 0) throw new Error('missing pattern')
    const patterns = expressions.map((expression) => grepPattern(expression, options))
    let count = 0
    const failed = await forEachLine(process, paths, (line, path) => {
      if (patterns.some((pattern) => matchString(pattern, line)) === options.has('v')) return
      count++
      if (!options.has('q') && !options.has('c')) process.stdout.write(`${paths.length > 1 ? `${path}:` : ''}${line}\n`)
    })
    if (options.has('c')) process.stdout.write(`${count}\n`)
    return failed ? 2 : Number(count === 0)
  },
  sed(process, args) {
    const {
      options,
      operands: [script = '', ...paths],
    } = parseOptions(args.slice(args[0] === '-e' ? 1 : 0), 'Eri')
    const substitute = parseSubstitution(script, options.has('E') || options.has('r'))
    return forEachInput(process, paths, (input, path) => {
      const output = options.has('i') ? openOutput(process, path, false) : process.stdout
      return forEachLine({ ...process, stdin: input }, [], (line) => output.write(`${substitute(line)}\n`))
    })
  },
  async sort(process, args) {
    const { options, operands } = parseOptions(args, 'nru')
    const lines: string[] = []
    const exitCode = await forEachLine(process, operands, (line) => lines.push(line))
    const numberOf = (line: string): number => (options.has('n') && parseFloat(line)) || 0
    lines.sort((a, b) => (numberOf(a) - numberOf(b) || compareUtf8(a, b)) * (options.has('r') ? -1 : 1))
    writeLines(process.stdout, options.has('u') ? [...new Set(lines)] : lines)
    return exitCode
  },
  uniq(process, args) {
    let previous: string | undefined
    return forEachLine(process, parseOptions(args, '').operands, (line) => {
      if (line !== previous) process.stdout.write(`${line}\n`)
      previous = line
    })
  },
  cut(process, args) {
    const { options, operands } = parseOptions(args, 'c:d:f:')
    const list = options.get('c') ?? options.get('f')
    if (!list) throw new Error('expected -c or -f')
    const delimiter = options.has('c') ? '' : (options.get('d') ?? '\t')
    const ranges = list.split(',').map((range) => {
      const [from, to = from] = range.split('-')
      return { from: from ? parseInteger(from) : 1, to: to ? parseInteger(to) : Infinity }
    })
    return forEachLine(process, operands, (line) => {
      const fields = line
        .split(delimiter)
        .filter((_, index) => ranges.some(({ from, to }) => from <= index + 1 && index < to))
      process.stdout.write(`${line.includes(delimiter) ? fields.join(delimiter) : line}\n`)
    })
  },
  async tr({ stdin, stdout }, args) {
    const { options, operands } = parseOptions(args, 'd')
    const [from = [], to = []] = operands.map(parseByteSet)
    if (!options.has('d') && to.length === 0) throw new Error('missing operand')
    const mapping = new Map(from.map((byte, index) => [byte, to[index] ?? to.at(-1)]))
    for await (const chunk of stdin) {
      stdout.write(
        options.has('d') ? chunk.filter((byte) => !mapping.has(byte)) : chunk.map((byte) => mapping.get(byte) ?? byte),
      )
    }
  },
}

function grepPattern(expression: string, options: ReadonlyMap<string, string>): RE2JS {
  let source = options.has('E') ? expression : fromBasicRegexp(expression)
  if (options.has('F')) source = RE2JS.quote(expression)
  if (options.has('w')) source = `\\b(?:${source})\\b`
  if (options.has('x')) source = `^(?:${source})$`
  return compile(options.has('i') ? `(?i)${source}` : source)
}

function parseSubstitution(script: string, isExtended: boolean): (line: string) => string {
  const [, , source, replacement = '', isGlobal] =
    /^s([^\\\w])((?:\\.|(?!\1)[^\\])+)\1((?:\\.|(?!\1)[^\\])*)\1(g?)$/.exec(script) ?? []
  if (!source) throw new UnsupportedError('a script other than one s/pattern/replacement/')
  const pattern = compile(isExtended ? source : fromBasicRegexp(source))
  return (line) => {
    const matcher = pattern.matcher(line)
    const resolve = (_: string, escaped = '0'): string =>
      /\d/.test(escaped) ? (matcher.group(Number(escaped)) ?? '') : escaped.replace('n', '\n')
    let result = ''
    let position = 0
    while (matcher.find()) {
      result += line.slice(position, matcher.start()) + replacement.replaceAll(/\\(.)|&/g, resolve)
      position = matcher.end()
      if (!isGlobal) break
    }
    return result + line.slice(position)
  }
}

function parseByteSet(text: string): number[] {
  const withRanges = text.replaceAll(/\[:(\w+):\]/g, (match, name: string) => {
    if (!CHARACTER_CLASSES.has(name)) throw new UnsupportedError(match)
    return CHARACTER_CLASSES.get(name)!
  })
  return [...decodeEscapes(withRanges)].flatMap((byte, index, bytes) => {
    const [low, high] = [bytes[index - 1], bytes[index + 1]]
    if (byte !== HYPHEN || low === undefined || high === undefined) return [byte]
    return Array.from({ length: high - low - 1 }, (_, offset) => low + 1 + offset)
  })
}
