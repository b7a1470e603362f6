import { toText } from '../runtime/bytes.ts'
import { parseOptions } from './command.ts'
import type { Shell } from './shell-state.ts'
import { separatorsOf, setVariable } from './variables.ts'

/**
 * The `read` builtin. It reads one line and assigns one field to each variable. The last variable receives the rest of
 * the line.
 */
export async function read(shell: Shell, args: readonly string[]): Promise<number> {
  const { options, operands: names } = parseOptions(args, 'rsp:')
  const { characters, isComplete } = await readLine(shell, options.has('r'))
  if (names.length === 0) setVariable(shell, 'REPLY', textOf(characters))
  const separators = new Set(separatorsOf(shell))
  const isSeparator = (index: number): boolean => separators.has(characters[index] ?? '')
  const isSpace = (index: number): boolean => isSeparator(index) && characters[index]!.trim() === ''
  while (isSpace(characters.length - 1)) characters.pop()
  let position = 0
  const skipSpace = (): void => {
    while (isSpace(position)) position++
  }
  skipSpace()
  for (const [index, name] of names.entries()) {
    const start = position
    while (position < characters.length && !isSeparator(position)) position++
    const end = position
    // A delimiter consists of white space and at most one other `IFS` character.
    skipSpace()
    if (isSeparator(position)) position++
    skipSpace()
    const takesRest = index === names.length - 1 && position < characters.length
    setVariable(shell, name, textOf(characters.slice(start, takesRest ? undefined : end)))
  }
  return isComplete ? 0 : 1
}

/**
 * Reads a line as a list of characters. An escaped character keeps its backslash, so that it is not treated as a
 * separator.
 */
async function readLine({ stdio }: Shell, isRaw: boolean): Promise<{ characters: string[]; isComplete: boolean }> {
  const characters: string[] = []
  do {
    const line = toText((await stdio.stdin.readLineBytes()) ?? new Uint8Array())
    for (const [character] of line.matchAll(isRaw ? /./gsu : /\\?./gsu)) characters.push(character)
  } while (characters.at(-1) === '\\\n' && characters.pop())
  const isComplete = characters.at(-1) === '\n'
  return { characters: isComplete ? characters.slice(0, -1) : characters, isComplete }
}

function textOf(characters: readonly string[]): string {
  return characters.map((character) => character.replace(/^\\(?=.)/s, '')).join('')
}
