import { type WarningSession, logWarning } from '../lib/warnings.ts'

// In one release, sessions had no `run` or `plan` method. A subclass written for that release may use those names for
// unrelated methods, which the session must not call. This file recognizes a real override by reading its source code.

/**
 * Returns the methods in `names` that a subclass overrides. A subclass can list them in its static `legacyHooks`.
 * Otherwise, a method counts as an override if it calls `super`.
 */
export function findOverrides(session: object, names: readonly string[], logger: WarningSession): readonly string[] {
  const { legacyHooks, name: subclass } = session.constructor as { legacyHooks?: readonly string[]; name: string }
  if (legacyHooks) return legacyHooks
  return names.filter((name) => {
    const method = subclassMember(session, name)
    if (typeof method !== 'function') return false
    if (callsInherited(String(method), name)) return true
    logWarning(
      logger,
      'deprecation',
      `FreshRead: ${subclass}.${name}() does not call super.${name}(), so the session does not call it. ` +
        `Declare static legacyHooks = ['${name}'] if it is an override, or [] if it is not`,
    )
    return false
  })
}

/** Returns the subclass's member `name`. If several subclasses define it, the one nearest the base class wins. */
function subclassMember(session: object, name: string): unknown {
  const definitions: unknown[] = []
  for (let owner: object | null = session; owner; owner = Reflect.getPrototypeOf(owner)) {
    const descriptor = Object.getOwnPropertyDescriptor(owner, name)
    if (descriptor) definitions.push(descriptor.value)
  }
  return definitions.at(-2)
}

/** Whether `source` refers to the inherited method `name`, through `super` or a transpiled form of `super`. */
export function callsInherited(source: string, name: string): boolean {
  const access = String.raw`\b(_?super|prototype)\s*(\.\s*${name}(?![\w$])|\[\s*"${name}")`
  const helperCall = String.raw`_super\w*\([^;]*"${name}"`
  return new RegExp(`${access}|${helperCall}`).test(codeOf(source))
}

const COMMENT = /\/\/.*|\/\*[^]*?\*\//y
const STRING = /"(?:\\[^]|[^"\\\n])*"|'(?:\\[^]|[^'\\\n])*'/y
/** Matches one literal part of a template string, up to the next `${` or the closing backtick. */
const TEMPLATE_TEXT = /[`}](?:\\[^]|\$(?!\{)|[^`\\$])*(?:`|\$\{)/y
const REGEXP = /\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\[\n])+\//y
/** A slash that follows these starts a regular expression rather than a division. */
const BEFORE_REGEXP = /(?:[(,=:[!&|?{};>]|\b(?:return|typeof|case|await|yield|else))\s*$/

/** Strips comments, strings, template text and regular expressions. One-word strings stay, as in `super["run"]`. */
function codeOf(source: string): string {
  let code = ''
  let index = 0
  /** For each open brace, whether it began a template's substitution. */
  const braces: boolean[] = []
  const read = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = index
    const token = pattern.exec(source)?.[0]
    index += token?.length ?? 0
    return token
  }
  const readToken = (): string => {
    const char = source[index]!
    if (read(COMMENT)) return ' '
    const string = read(STRING)?.slice(1, -1)
    if (string !== undefined) return /^\w+$/.test(string) ? `"${string}"` : '""'
    if (char === '/' && BEFORE_REGEXP.test(code) && read(REGEXP)) return '""'
    if (char === '{') braces.push(false)
    const template = (char === '`' || (char === '}' && braces.pop())) && read(TEMPLATE_TEXT)
    if (!template) return source[index++]!
    if (template.endsWith('`')) return '""'
    braces.push(true)
    return '""+'
  }
  while (index < source.length) code += readToken()
  return code
}
