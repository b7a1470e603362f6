// Normalizes test files, so that two versions of a file compare equal if they run the same tests.
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseAst } from 'vitest/node'

type Expression = Extract<ReturnType<typeof parseAst>['body'][number], { type: 'ExpressionStatement' }>['expression']

const TEST_FUNCTIONS = new Set(['describe', 'it', 'test'])
/** Excludes methods such as `test.override`, whose first argument is a fixture's name. */
const MODIFIERS = new Set(['concurrent', 'each', 'fails', 'for', 'runIf', 'sequential', 'skip', 'skipIf'])

/**
 * Returns a test file's code for comparison, including any test files that it imports. It omits test titles, formatting
 * and comments other than vitest's directives. It also omits relative import paths, which change when files move.
 */
export function codeOf(test: string): string {
  const source = readFileSync(test, 'utf8').replaceAll(/ from '\.[^']*'$/gm, " from '.'")
  const directives = source.match(/@vitest-.*/g)
  // Compare syntax trees, because the length of a title can change how the whole test is formatted.
  return JSON.stringify([directives, parseAst(source, { lang: 'ts' }).body], (key, value: unknown) => {
    if (key === 'start' || key === 'end') return undefined
    if (typeof value === 'bigint') return String(value)
    const node = value as Expression | null | undefined
    if (key === 'source' && node?.type === 'Literal' && String(node.value).endsWith('.test.ts')) {
      return codeOf(join(dirname(test), String(node.value)))
    }
    if (node?.type !== 'CallExpression' || !isTestFunction(node.callee)) return value
    const [title, ...rest] = node.arguments
    const hasTitle = rest.length > 0 && (title?.type === 'Literal' || title?.type === 'TemplateLiteral')
    return hasTitle ? { ...node, arguments: rest } : node
  })
}

/** Whether an expression declares a test or suite when it is called, as `it` and `describe.each(rows)` do. */
function isTestFunction(node: Expression): boolean {
  if (node.type === 'CallExpression') return isTestFunction(node.callee)
  if (node.type === 'MemberExpression') {
    return node.property.type === 'Identifier' && MODIFIERS.has(node.property.name) && isTestFunction(node.object)
  }
  return node.type === 'Identifier' && TEST_FUNCTIONS.has(node.name)
}
