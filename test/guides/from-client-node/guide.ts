// Reads the code of docs/guides/from-client-node.md.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TableCell } from 'mdast'
import { toString } from 'mdast-util-to-string'
import { nodesOf, parseMarkdown } from '../../../scripts/packaging/markdown.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'

/** A table row: the code that starts each of its two cells. */
export interface Pair {
  readonly tool: 'client-node' | 'kubectl'
  readonly before: string
  readonly after: string
}

export interface Guide {
  /** The code blocks that create each side's clients, without their imports. */
  readonly setup: { readonly before: string; readonly after: string }
  readonly pairs: readonly Pair[]
}

/** Throws if the guide has a code block or a table row that the test could not run. */
export function readGuide(markdown = readFileSync(join(ROOT, 'docs/guides/from-client-node.md'), 'utf8')): Guide {
  const tree = parseMarkdown(markdown)
  const pairs = nodesOf(tree, 'table').flatMap(({ children }) => {
    const [header = [], ...rows] = children.map((row) => row.children)
    const columns = header.map((cell) => toString(cell)).join(' | ')
    const tool = (['client-node', 'kubectl'] as const).find((name) => columns === `${name} | FreshRead`)
    if (!tool) throw new Error(`Expected the columns "client-node | FreshRead" or "kubectl | FreshRead": ${columns}`)
    return rows.map(([before, after]) => ({ tool, before: codeOf(before), after: codeOf(after) }))
  })
  const [before, after, ...others] = nodesOf(tree, 'code').map(({ value }) => value.replaceAll(/^import .*$/gm, ''))
  if (!before || !after || others.length > 0) throw new Error('Expected two code blocks, one for each client')
  return { setup: { before, after }, pairs }
}

function codeOf(cell: TableCell | undefined): string {
  const code = cell?.children[0]
  if (code?.type !== 'inlineCode') throw new Error(`Start each cell with the code to run: ${toString(cell)}`)
  return code.value
}
