import {
  parse,
  type ArithmeticExpression,
  type BraceExpansionPart,
  type ParameterDefaultOperation,
  type ParameterExpansionPart,
  type ParameterSliceOperation,
  type ParsedScript,
  type Word,
  type WordPart,
} from 'unbash'
import { Pipe } from '../runtime/pipe.ts'
import { Arithmetic } from './arithmetic.ts'
import { ScriptError, UnsupportedError, spawn, unknownSyntax, ignoreUnlessStrict } from './command.ts'
import { checkWordCount, compile, escapeGlob, expandGlob, globToRegexp } from './patterns.ts'
import { currentProcess, isBash, runSubshell, type Shell } from './shell-state.ts'
import { getParameter, requireParameter, separatorsOf, setVariable } from './variables.ts'

type Expandable = Pick<Word, 'value' | 'parts'> & { readonly text?: string }

/**
 * A piece of an expanded word. `literal` text is used unchanged. `unquoted` text is subject to field splitting and
 * globbing. A `boundary` separates the words of `"$@"`.
 */
interface Fragment {
  readonly kind: 'literal' | 'unquoted' | 'boundary'
  readonly text: string
}

/**
 * Where a piece of text appears: directly in a `word`, `quoted` in double quotes, or `nested` in an unquoted
 * `${a:-...}` or `[...]`. Literal text is subject to field splitting only in the `nested` position.
 */
type Position = 'word' | 'quoted' | 'nested'

const MAX_WORD_LENGTH = 16 * 2 ** 20
const BOUNDARY: Fragment = { kind: 'boundary', text: ' ' }

/** Expands a command argument into zero or more words. */
export async function expandFields(shell: Shell, word: Word): Promise<string[]> {
  if (/^\w+=~(?:\/|$)/.test(word.text)) ignoreUnlessStrict(shell.process, `the tilde in ${word.text}`)
  const fields: Fragment[][] = []
  for (const variant of expandBraces(word)) {
    for (const field of splitFields(await expand(shell, variant), separatorsOf(shell)))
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

/** Expands the value of an assignment. A tilde is also expanded after a colon, as in `PATH=$PATH:~/bin`. */
export async function expandAssigned(shell: Shell, word: Word): Promise<string> {
  if (/^[^'"]*:~[a-z_+-]/.test(word.text)) ignoreUnlessStrict(shell.process, `the tilde in ${word.text}`)
  const withHome = ({ text, value }: Pick<Word, 'text' | 'value'>): string =>
    text.includes(':~') ? value.replaceAll(/(?<=:)~(?=[/:]|$)/g, () => shell.variables.get('HOME') ?? '/') : value
  const parts = word.parts?.map((part) => (part.type === 'Literal' ? { ...part, value: withHome(part) } : part))
  return expandText(shell, { text: word.text, value: withHome(word), parts })
}

/** Expands text as if it were in double quotes. */
export async function expandQuoted(shell: Shell, word: Expandable): Promise<string> {
  return join(await expand(shell, word, 'quoted'))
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

/** Evaluates a word as an arithmetic expression, as in `${a:i+1}` and `[[ a -eq 1 ]]`. */
export async function expandNumber(shell: Shell, word: Word): Promise<bigint> {
  const text = await expandText(shell, word)
  const { commands, errors } = parse(`((${text}))`)
  const node = commands[0]?.command
  // Reject `$` and backticks, because the text is already expanded and evaluating it would expand them a second time.
  if (/[$`]/.test(text) || errors?.length || node?.type !== 'ArithmeticCommand' || node.body !== text)
    throw new Error(`arithmetic syntax error: ${text}`)
  return evaluateArithmetic(shell, node.expression)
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
  let followsSpace = false
  for (const fragment of [...fragments, BOUNDARY]) {
    if (fragment.kind === 'literal') {
      field.push(fragment)
      continue
    }
    // `split` returns text at even indexes and separators at odd ones.
    for (const [index, text] of (fragment === BOUNDARY ? ['', ' '] : fragment.text.split(separator)).entries()) {
      if (index % 2 === 0) {
        if (text) field.push({ kind: 'unquoted', text })
        continue
      }
      // A white space separator never produces an empty field. If another separator such as `:` follows the white
      // space, the two count as one delimiter.
      const isSpace = !text.trim()
      if (field.length > 0 || (!isSpace && !followsSpace)) yield field
      followsSpace = isSpace && (followsSpace || field.length > 0)
      field = []
    }
  }
}

function expandBraces(word: Word): Expandable[] {
  let variants = [word.parts]
  for (const [index, part] of word.parts?.entries() ?? []) {
    if (part.type !== 'BraceExpansion') continue
    // Reject a word such as `$a{b,c}`. Bash expands the braces first and reads `$ab` and `$ac`, which is not simulated.
    if (word.parts![index - 1]?.type === 'SimpleExpansion' && /[{,]\w/.test(part.text))
      throw new UnsupportedError(word.text)
    const values = braceValues(part)
    checkWordCount(variants.length * values.length)
    variants = variants.flatMap((parts) =>
      values.map((value) => parts!.with(index, value ? { ...part, type: 'Literal', value } : { ...part, text: '' })),
    )
  }
  return variants.map((parts) => ({ text: word.text, value: word.value, parts }))
}

function braceValues({ text }: BraceExpansionPart): string[] {
  const [, from, to] = /^\{(\d{1,15}|-[1-9]\d*)\.\.(\d{1,15}|-[1-9]\d*)\}$/.exec(text)?.map(Number) ?? []
  if (from !== undefined && to !== undefined) {
    checkWordCount(Math.abs(to - from))
    // A leading zero pads all numbers to the same width.
    const width = /[{.]0\d/.test(text) ? Math.max(...text.match(/\d+/g)!.map(({ length }) => length)) : 0
    if (width > 0 && text.includes('-')) throw new UnsupportedError(text)
    return Array.from({ length: Math.abs(to - from) + 1 }, (_, step) =>
      String(from + step * Math.sign(to - from)).padStart(width, '0'),
    )
  }
  if (!/^\{[\w,./:=-]*\}$/.test(text) || !text.includes(',')) throw new UnsupportedError(text)
  return text.slice(1, -1).split(',')
}

async function expand(shell: Shell, word: Expandable, position: Position = 'word'): Promise<Fragment[]> {
  const { parts, text = '' } = word
  const fragments: Fragment[] = parts ? [] : plainText(word, position)
  for (const part of parts ?? [])
    for (const fragment of await expandPart(shell, part, position)) fragments.push(fragment)
  // Shell values are stored as strings, so decoding replaces invalid UTF-8 bytes with U+FFFD. Warn if a value contains
  // that character, because the original bytes are lost.
  if (fragments.some((fragment) => fragment.text.includes('\uFFFD')))
    ignoreUnlessStrict(shell.process, 'a value that is not UTF-8')
  if (position === 'quoted' || !text.startsWith('~')) return fragments
  if (/^~[a-z_+-]/.test(text)) ignoreUnlessStrict(shell.process, `the tilde in ${text}`)
  if (!/^~(?:\/|$)/.test(text)) return fragments
  return fragments.with(0, {
    kind: 'literal',
    text: (shell.variables.get('HOME') ?? '~') + fragments[0]!.text.slice(1),
  })
}

function plainText({ value, text = value }: Expandable, position: Position): Fragment[] {
  if (position !== 'nested') return [{ kind: 'literal', text: value }]
  // `split` returns plain text at even indexes and escaped characters at odd ones.
  return text.split(/\\(?:\n|(.))/s).map((piece: string | undefined, index) => ({
    kind: index % 2 && piece ? 'literal' : 'unquoted',
    text: piece ?? '',
  }))
}

async function expandPart(shell: Shell, part: WordPart, position: Position): Promise<Fragment[]> {
  const kind = position === 'quoted' ? 'literal' : 'unquoted'
  switch (part.type) {
    case 'Literal':
      return plainText(part, position)
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return [{ kind: 'literal', text: part.value }]
    case 'Glob':
      if (part.kind !== 'bracket') return [{ kind, text: part.text }]
      return [
        { kind, text: '[' },
        ...(await expand(shell, { value: '', parts: part.parts }, 'nested')),
        { kind, text: ']' },
      ]
    case 'BraceExpansion':
      // `expandBraces` has already expanded the braces in command arguments. In any other word, braces are ordinary
      // characters.
      if (/[$`'"\\]/.test(part.text)) throw new UnsupportedError(part.text)
      return [{ kind, text: part.text }]
    case 'DoubleQuoted':
    case 'LocaleString':
      return expand(shell, { value: '', parts: part.parts }, 'quoted')
    case 'CommandExpansion':
      if (part.text.startsWith('${')) throw new UnsupportedError(part.text)
      return [{ kind, text: await substitute(shell, part.script) }]
    case 'ArithmeticExpansion':
      return [{ kind, text: String(await evaluateArithmetic(shell, part.expression)) }]
    case 'SimpleExpansion':
      return toFragments(shell, part.text.slice(1), valuesOf(shell, part.text.slice(1)), position)
    case 'ParameterExpansion':
      return expandParameter(shell, part, position)
    case 'ExtendedGlob':
    case 'ProcessSubstitution':
      throw new UnsupportedError(part.text)
    default:
      throw unknownSyntax(part)
  }
}

async function substitute(shell: Shell, script: ParsedScript | undefined): Promise<string> {
  if (!script || script.errors?.[0]) throw new Error(`syntax error: ${script?.errors?.[0]?.message ?? 'in $(...)'}`)
  const file = fileToRead(script)
  const stdout = new Pipe()
  shell.substitutionStatus = await runSubshell(shell, { stdout }, async (child) => {
    if (isBash(child) && !child.options.has('posix')) child.options.delete('errexit')
    if (!file) return child.execute(child, script.commands)
    return spawn(currentProcess(child), ['cat', '--', ...(await expandFields(child, file))])
  })
  stdout.end()
  return (await stdout.text()).replaceAll('\0', '').replace(/(?<!\n)\n+$/, '')
}

/** Returns the file if the script is `$(<file)`, which is short for `$(cat file)`. */
function fileToRead({ commands }: ParsedScript): Word | undefined {
  const command = commands.length === 1 ? commands[0]!.command : undefined
  if (command?.type !== 'Command' || command.name || command.prefix.length !== 1) return undefined
  const [redirect] = command.redirects
  return redirect?.operator === '<' &&
    redirect.descriptor?.type !== 'FileDescriptorVariable' &&
    !redirect.descriptor?.value
    ? redirect.target
    : undefined
}

function isList(parameter: string): boolean {
  return parameter === '@' || parameter === '*'
}

/** Returns the positional parameters for `$@` and `$*`, and a single value for any other parameter. */
function valuesOf(shell: Shell, parameter: string): string[] {
  return isList(parameter) ? shell.args.slice(1) : [requireParameter(shell, parameter)]
}

function toFragments(shell: Shell, parameter: string, values: readonly string[], position: Position): Fragment[] {
  const kind = position === 'quoted' ? 'literal' : 'unquoted'
  if (parameter === '*' && position === 'quoted') return [{ kind, text: values.join(separatorsOf(shell).charAt(0)) }]
  return values.flatMap((text): Fragment[] => [BOUNDARY, { kind, text }]).slice(1)
}

async function expandParameter(shell: Shell, part: ParameterExpansionPart, position: Position): Promise<Fragment[]> {
  const { parameter, prefix, index, operation, text } = part
  if (!parameter || index || prefix === '!' || (prefix && operation)) throw new UnsupportedError(text)
  if (operation?.type === 'Default') return applyDefault(shell, parameter, operation, position)
  let values = valuesOf(shell, parameter)
  if (prefix === '#') values = [String(isList(parameter) ? values.length : Array.from(values[0]!).length)]
  else if (operation?.type === 'Remove') {
    const glob = await expandPattern(shell, operation.operand)
    values = values.map((value) => removeAffix(value, operation.operator, glob))
  } else if (operation?.type === 'Slice') {
    values = isList(parameter)
      ? await slice(shell, shell.args, operation)
      : [(await slice(shell, Array.from(values[0]!), operation)).join('')]
  } else if (operation) throw new UnsupportedError(text)
  return toFragments(shell, parameter, values, position)
}

async function slice(
  shell: Shell,
  items: readonly string[],
  { offset, length }: ParameterSliceOperation,
): Promise<string[]> {
  const start = Number(await expandNumber(shell, offset))
  const rest = start < -items.length ? [] : items.slice(start)
  return length ? rest.slice(0, Number(await expandNumber(shell, length))) : rest
}

async function applyDefault(
  shell: Shell,
  name: string,
  { operator, operand }: ParameterDefaultOperation,
  position: Position,
): Promise<Fragment[]> {
  const value = getParameter(shell, name)
  const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'))
  const expandOperand = (): Promise<Fragment[]> => expand(shell, operand, position === 'quoted' ? position : 'nested')
  if (operator.endsWith('+')) return isSet ? expandOperand() : toFragments(shell, name, [''], position)
  if (isSet) return toFragments(shell, name, isList(name) ? valuesOf(shell, name) : [value], position)
  if (operator.endsWith('-')) return expandOperand()
  const text = join(await expandOperand())
  if (operator.endsWith('?')) throw new ScriptError(`${name}: ${text || 'parameter not set'}`)
  setVariable(shell, name, text)
  return toFragments(shell, name, [text], position)
}

function removeAffix(value: string, operator: '#' | '##' | '%' | '%%', glob: string): string {
  const affix = globToRegexp(glob, operator === '#' ? '.*?' : '.*')
  const source = { '#': `${affix}(.*)`, '##': `${affix}(.*)`, '%': `(.*)${affix}`, '%%': `(.*?)${affix}` }[operator]
  const matcher = compile(`(?s)${source}`).matcher(value)
  return matcher.matches() ? matcher.group(1)! : value
}
