import { accepts, type Overload } from '../overload.ts'
import { readType, splitTypes, type CelType } from '../types.ts'
import type { Value } from '../values.ts'

/**
 * A function's implementation. If an argument is an error, the evaluator returns that error without calling the
 * implementation. The only exception is `@not_strictly_false`.
 */
export type Implementation = (args: readonly Value[]) => Value

/** A function with all its overloads. */
export interface FunctionDecl {
  readonly name: string
  readonly overloads: readonly Overload[]
  readonly run: Implementation
  /**
   * If true, the evaluator does not check the argument types before a call. The implementation must check them, and
   * return its own error for a mismatch.
   */
  readonly unguarded: boolean
}

/** Declares a function. `signatures` has one overload per line: `id (args) result` or `id receiver.(args) result`. */
export function declare(name: string, signatures: string, run: Implementation, unguarded = false): FunctionDecl {
  let overloads: readonly Overload[] | undefined
  return {
    name,
    // Parse the signatures on first use, because there are hundreds of them and most servers never evaluate an
    // expression.
    get overloads(): readonly Overload[] {
      return (overloads ??= signatures
        .trim()
        .split('\n')
        .map((line) => readOverload(line.trim())))
    },
    run,
    unguarded,
  }
}

/**
 * Merges two libraries' declarations of the same function. A call runs `a` if the arguments match one of the overloads
 * of `a`, and runs `b` otherwise.
 */
export function join(a: FunctionDecl, b: FunctionDecl): FunctionDecl {
  const own = new Set(a.overloads.map((overload) => overload.id))
  return {
    name: a.name,
    overloads: [...a.overloads, ...b.overloads.filter((overload) => !own.has(overload.id))],
    run: (args) => (matchesAny(a.overloads, args) ? a.run(args) : b.run(args)),
    unguarded: false,
  }
}

function matchesAny(overloads: readonly Overload[], args: readonly Value[]): boolean {
  return overloads.some((overload) => accepts(overload, args))
}

function readOverload(line: string): Overload {
  const space = line.indexOf(' ')
  const id = line.slice(0, space)
  const rest = line.slice(space + 1)
  const open = rest.startsWith('(') ? 0 : rest.indexOf('.(') + 1
  const receiver = open === 0 ? undefined : rest.slice(0, open - 1)
  let depth = 0
  let end = open
  for (; end < rest.length; end++) {
    if (rest[end] === '(') depth++
    else if (rest[end] === ')' && --depth === 0) break
  }
  const texts = splitTypes(rest.slice(open + 1, end))
  const args = (receiver === undefined ? texts : [receiver, ...texts]).map(readType)
  const result = readType(rest.slice(end + 1))
  const params = new Set<string>()
  for (const type of [...args, result]) collectParams(type, params)
  return { id, member: receiver !== undefined, args, result, params: [...params] }
}

function collectParams(type: CelType, into: Set<string>): void {
  if (type.kind === 'param') into.add(type.name)
  for (const param of type.params) collectParams(param, into)
}
