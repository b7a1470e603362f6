// Checks a page's links to doc comments. docs/symbols.ts describes their form.
import { posix } from 'node:path'
import type { Nodes } from 'mdast'
import { linkedSymbol } from '../../docs/symbols.ts'
import { nodesOf, parseMarkdown, referencesOf } from '../packaging/markdown.ts'

/** The placeholder that replaces a link to a symbol in a paragraph's text. */
const LINK = '[symbol]'
const DOC_COMMENT = String.raw`/\*\*(?:(?!\*/)[^])*\*/\n(?: *//.*\n)*`

/**
 * Describes each link to a symbol that its file does not document, and each mention of a doc comment without a link.
 * @param read returns the text of a file, by its path in the repository, or `undefined` if it does not exist
 */
export function symbolLinkProblems(page: string, read: (file: string) => string | undefined): string[] {
  const tree = parseMarkdown(read(page) ?? '')
  const problems: string[] = []
  const report = ({ position }: Nodes, problem: string): void =>
    void problems.push(`${page}:${position?.start.line}: ${problem}`)

  const links = new Set<Nodes>()
  for (const { node, path, hash } of referencesOf(tree)) {
    if (node.type !== 'link' || node.children.length !== 1 || node.children[0]?.type !== 'inlineCode') continue
    const file = posix.join(posix.dirname(page), path)
    const symbol = linkedSymbol(node.children[0].value, file)
    if (symbol === undefined) continue
    links.add(node)
    if (hash !== '') report(node, `remove ${hash} from the link to ${symbol}`)
    if (!documents(read(file) ?? '', symbol)) report(node, `${file} does not declare ${symbol} with a doc comment`)
  }

  function textOf(node: Nodes): string {
    if (links.has(node)) return LINK
    if ('children' in node) return node.children.map(textOf).join('')
    return 'value' in node ? node.value.replaceAll(/\s+/g, ' ') : ''
  }

  for (const block of [...nodesOf(tree, 'paragraph'), ...nodesOf(tree, 'tableCell')]) {
    for (const sentence of textOf(block).split(/(?<=[.?!]) /)) {
      if (/\bdoc comment/i.test(sentence) && !sentence.includes(LINK)) {
        report(block, `link to the symbol, as docs/symbols.ts describes, in "${sentence}"`)
      }
    }
  }
  return problems
}

/**
 * Whether the source declares `symbol` with a doc comment. This relies on formatted code: a declaration continues while
 * lines are indented or start with a bracket, and its members are indented by two spaces.
 */
function documents(source: string, symbol: string): boolean {
  const [name, member] = symbol.split('.')
  const declaration = String.raw`^export (?:abstract |async )?(?:class|interface|type|const|function\*?) ${name}\b`
  if (member === undefined) return new RegExp(DOC_COMMENT + declaration, 'm').test(source)
  const body = new RegExp(String.raw`${declaration}.*\n(?:(?:[ >{].*)?\n)*`, 'm').exec(source)?.[0] ?? ''
  const modifiers = String.raw`(?:(?:static|readonly|async|get) )*\*?`
  return new RegExp(`${DOC_COMMENT}  ${modifiers}${member}[?:(<]`).test(body)
}
