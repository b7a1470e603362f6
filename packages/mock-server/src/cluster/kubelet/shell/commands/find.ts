import type { Process } from '../../runtime/process.ts'
import { splitPath, type FileEntry } from '../../runtime/volume.ts'
import { UnsupportedError, forEachPath, parseInteger, spawn } from '../command.ts'
import { matchesGlob } from '../patterns.ts'

interface Found {
  readonly path: string
  readonly entry: FileEntry
  readonly depth: number
}

type Predicate = (found: Found) => boolean | Promise<boolean>

const TYPE_LETTERS = { file: 'f', directory: 'd', symlink: 'l' }

/** The `find` command. All tests and actions are joined by AND, and `-o` and parentheses are not supported. */
export function find(process: Process, args: readonly string[]): Promise<number> {
  const start = [...args, '-'].findIndex((arg) => /^[-!(]/.test(arg))
  const expression = args.slice(start)
  if (!expression.includes('-exec') && !expression.includes('-print')) expression.push('-print')
  const predicates: Predicate[] = []
  while (expression.length > 0) predicates.push(parsePredicate(process, expression))
  return forEachPath(process, start > 0 ? args.slice(0, start) : ['.'], async (root) => {
    for (const [path, entry] of process.fs.walk(root)) {
      const depth = path.slice(root.length).split('/').filter(Boolean).length
      for (const predicate of predicates) if (!(await predicate({ path, entry, depth }))) break
    }
  })
}

/** Parses one predicate, and removes its words from the start of `expression`. */
function parsePredicate(process: Process, expression: string[]): Predicate {
  const name = expression.shift()
  if (name === '!' || name === '-not') {
    const negated = parsePredicate(process, expression)
    return async (found) => !(await negated(found))
  }
  if (name === '-print') {
    return ({ path }) => {
      process.stdout.write(`${path}\n`)
      return true
    }
  }
  if (name === '-exec') {
    const command = expression.splice(0, expression.findIndex((word) => word === ';' || word === '+') + 1).slice(0, -1)
    if (command.length === 0) throw new Error('-exec requires a command that ends with ;')
    return async ({ path }) =>
      (await spawn(
        process,
        command.map((word) => word.replaceAll('{}', () => path)),
      )) === 0
  }
  const value = expression.shift() ?? ''
  if (name === '-name') return ({ path }) => matchesGlob(value, splitPath(path)[1])
  if (name === '-path') return ({ path }) => matchesGlob(value, path)
  if (name === '-type') return ({ entry }) => TYPE_LETTERS[entry.type] === value
  if (name === '-maxdepth') return ({ depth }) => depth <= parseInteger(value)
  if (name === '-mindepth') return ({ depth }) => depth >= parseInteger(value)
  throw new UnsupportedError(`option ${name}`)
}
