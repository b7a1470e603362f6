import type {
  ArithmeticExpression,
  BraceExpansionPart,
  ParameterDefaultOperation,
  ParameterExpansionPart,
  ParsedScript,
  Word,
  WordPart,
} from 'unbash'
import { Pipe } from '../runtime/pipe.ts'
import { Arithmetic } from './arithmetic.ts'
import { UnsupportedError, parseInteger } from './command.ts'
import { checkWordCount, compile, escapeGlob, expandGlob, globToRegexp } from './patterns.ts'
import { getParameter, runSubshell, setVariable, type Shell } from './shell-state.ts'

type Expandable = Pick<Word, 'value' | 'parts'> & { readonly text?: string }

/** A piece of an expanded word. `unquoted` text is split and globbed, and `boundary` separates the words of `"$@"`. */
interface Fragment {
  readonly kind: 'literal' | 'unquoted' | 'boundary'
  readonly text: string
}

const MAX_WORD_LENGTH = 16 * 2 ** 20
const BOUNDARY: Fragment = { kind: 'boundary', text: ' ' }

/** Expands a command argument into zero or more words. */
export async function expandFields(shell: Shell, word: Word): Promise<string[]> {
  const fields: Fragment[][] = []
  for (const variant of expandBraces(word)) {
    for (const field of splitFields(await expand(shell, variant), shell.variables.get('IFS') ?? ' \t\n'))
      checkWordCount(fields.push(field))
  }
  return fields.flatMap((field) => {
    const isGlob =
      !shell.options.has('noglob') && field.some(({ kind, text }) => kind === 'unquoted' && /[*?[]/.test(text))
    const paths = isGlob ? expandGlob(shell.fs, toGlob(field)) : []
    return paths.length > 0 ? paths : [join(field)]
  })
}

/** Expands a word without splitting or globbing. */
export async function expandText(shell: Shell, word: Expandable): Promise<string> {
  return join(await expand(shell, word))
}

/** Expands a word into a glob in which quoted characters are escaped. */
export async function expandPattern(shell: Shell, word: Word): Promise<string> {
  return toGlob(await expand(shell, word))
}

export function evaluateArithmetic(shell: Shell, expression: ArithmeticExpression | undefined): Promise<bigint> {
  return new Arithmetic(shell, async (operand) => {
    if (operand.type === 'ArithmeticCommandExpansion') return substitute(shell, operand.script)
    if (operand.parts) return expandText(shell, operand)
    return operand.value.replaceAll(/\$\{?(\w+|[?#])\}?/g, (_, name: string) => requireParameter(shell, name))
  }).evaluate(expression)
}

function join(fragments: readonly Fragment[]): string {
  if (fragments.reduce((length, { text }) => length + text.length, 0) > MAX_WORD_LENGTH)
    throw new Error('word too long')
  return fragments.map(({ text }) => text).join('')
}

function toGlob(fragments: readonly Fragment[]): string {
  return fragments.map(({ kind, text }) => (kind === 'unquoted' ? text : escapeGlob(text))).join('')
}

function* splitFields(fragments: readonly Fragment[], separators: string): Generator<Fragment[]> {
  const separator = new RegExp(`([${separators.replaceAll(/[\\\]^-]/g, '\\$&')}])`)
  let field: Fragment[] = []
  for (const fragment of [...fragments, BOUNDARY]) {
    if (fragment.kind === 'literal') {
      field.push(fragment)
      continue
    }
    // Text and separators alternate. Only a separator other than white space ends an empty field.
    for (const [index, text] of (fragment === BOUNDARY ? ['', ' '] : fragment.text.split(separator)).entries()) {
      if (index % 2 === 0 && text) field.push({ kind: 'unquoted', text })
      if (index % 2 === 0 || (field.length === 0 && !text.trim())) continue
      yield field
      field = []
    }
  }
}

function expandBraces(word: Word): Expandable[] {
  let variants = [word.parts]
  for (const [index, part] of word.parts?.entries() ?? []) {
    if (part.type !== 'BraceExpansion') continue
    const values = braceValues(part)
    checkWordCount(variants.length * values.length)
    variants = variants.flatMap((parts) =>
      values.map((value) => parts!.with(index, { ...part, type: 'Literal', value })),
    )
  }
  return variants.map((parts) => ({ text: word.text, value: word.value, parts }))
}

function braceValues({ text }: BraceExpansionPart): string[] {
  const [, from, to] = /^\{(-?\d+)\.\.(-?\d+)\}$/.exec(text)?.map(Number) ?? []
  if (from !== undefined && to !== undefined) {
    checkWordCount(Math.abs(to - from))
    return Array.from({ length: Math.abs(to - from) + 1 }, (_, step) => String(from + step * Math.sign(to - from)))
  }
  if (!/^\{[\w,./:=-]*\}$/.test(text) || !text.includes(',')) throw new UnsupportedError(text)
  return text.slice(1, -1).split(',')
}

async function expand(shell: Shell, { value, parts, text = '' }: Expandable, isQuoted = false): Promise<Fragment[]> {
  const fragments: Fragment[] = parts ? [] : [{ kind: 'literal', text: value }]
  for (const part of parts ?? [])
    for (const fragment of await expandPart(shell, part, isQuoted)) fragments.push(fragment)
  if (!/^~(?:\/|$)/.test(text)) return fragments
  return fragments.with(0, {
    kind: 'literal',
    text: (shell.variables.get('HOME') ?? '~') + fragments[0]!.text.slice(1),
  })
}

async function expandPart(shell: Shell, part: WordPart, isQuoted: boolean): Promise<Fragment[]> {
  const kind = isQuoted ? 'literal' : 'unquoted'
  switch (part.type) {
    case 'Literal':
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return [{ kind: 'literal', text: part.value }]
    case 'Glob':
    case 'BraceExpansion':
      return [{ kind, text: part.text }]
    case 'DoubleQuoted':
    case 'LocaleString':
      return expand(shell, { value: '', parts: part.parts }, true)
    case 'CommandExpansion':
      return [{ kind, text: await substitute(shell, part.script) }]
    case 'ArithmeticExpansion':
      return [{ kind, text: String(await evaluateArithmetic(shell, part.expression)) }]
    case 'SimpleExpansion':
    case 'ParameterExpansion':
      if (part.text === '$@' || part.text === '${@}')
        return shell.args
          .slice(1)
          .flatMap((text): Fragment[] => [BOUNDARY, { kind, text }])
          .slice(1)
      return [
        {
          kind,
          text:
            part.type === 'SimpleExpansion'
              ? requireParameter(shell, part.text.slice(1))
              : await expandParameter(shell, part),
        },
      ]
    default:
      throw new UnsupportedError(part.text)
  }
}

async function substitute(shell: Shell, script: ParsedScript | undefined): Promise<string> {
  if (script?.errors?.[0]) throw new Error(`syntax error: ${script.errors[0].message}`)
  const stdout = new Pipe()
  shell.substitutionStatus = await runSubshell(shell, { stdout }, (child) =>
    child.execute(child, script?.commands ?? []),
  )
  stdout.end()
  return (await stdout.text()).replace(/(?<!\n)\n+$/, '')
}

function requireParameter(shell: Shell, name: string): string {
  const value = getParameter(shell, name)
  if (value === undefined && shell.options.has('nounset')) throw new Error(`${name}: parameter not set`)
  return value ?? ''
}

async function expandParameter(
  shell: Shell,
  { parameter, prefix, index, operation, text }: ParameterExpansionPart,
): Promise<string> {
  if (index || prefix === '!') throw new UnsupportedError(text)
  if (operation?.type === 'Default') return applyDefault(shell, parameter, operation)
  const value = requireParameter(shell, parameter)
  if (!operation) return prefix === '#' ? String(value.length) : value
  if (operation.type === 'Remove')
    return removeAffix(value, operation.operator, await expandPattern(shell, operation.operand))
  if (operation.type !== 'Slice') throw new UnsupportedError(text)
  const rest = value.slice(parseInteger(await expandText(shell, operation.offset)))
  return operation.length ? rest.slice(0, parseInteger(await expandText(shell, operation.length))) : rest
}

async function applyDefault(
  shell: Shell,
  name: string,
  { operator, operand }: ParameterDefaultOperation,
): Promise<string> {
  const value = getParameter(shell, name)
  const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'))
  if (operator.endsWith('+')) return isSet ? expandText(shell, operand) : ''
  if (isSet) return value
  const fallback = await expandText(shell, operand)
  if (operator.endsWith('?')) throw new Error(`${name}: ${fallback || 'parameter not set'}`)
  if (operator.endsWith('=')) setVariable(shell, name, fallback)
  return fallback
}

function removeAffix(value: string, operator: '#' | '##' | '%' | '%%', glob: string): string {
  const affix = globToRegexp(glob, operator === '#' ? '.*?' : '.*')
  const source = { '#': `${affix}(.*)`, '##': `${affix}(.*)`, '%': `(.*)${affix}`, '%%': `(.*?)${affix}` }[operator]
  const matcher = compile(`(?s)${source}`).matcher(value)
  return matcher.matches() ? matcher.group(1)! : value
}
