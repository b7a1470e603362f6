// Reads Markdown as GitHub does.
import GithubSlugger from 'github-slugger'
import type { Definition, Html, Image, Link, Nodes, Root, TableCell } from 'mdast'
import { toString } from 'mdast-util-to-string'
import { remark } from 'remark'
import remarkGfm from 'remark-gfm'
import { visit } from 'unist-util-visit'

/** A node that points to a file or to a heading, rather than to a URL. */
export interface Reference {
  readonly node: Link | Image | Definition | Html
  /** The decoded path, relative to the page. It is empty for a heading of the same page. */
  readonly path: string
  /** Empty, or the fragment with its `#`. */
  readonly hash: string
}

const HTML_URL = /\s(?:href|src|srcset)="([^"\s]+)/g
const ABSOLUTE_URL = /^([a-z][a-z\d+.-]*:|\/\/)/i

const processor = remark().use(remarkGfm)

export function parseMarkdown(markdown: string): Root {
  return processor.parse(markdown)
}

/** The nodes of one type, in document order. */
export function nodesOf<Type extends Nodes['type']>(tree: Nodes, type: Type): Extract<Nodes, { type: Type }>[] {
  const nodes: Nodes[] = []
  visit(tree, (node) => void nodes.push(node))
  return nodes.filter((node): node is Extract<Nodes, { type: Type }> => node.type === type)
}

export function referencesOf(tree: Nodes): Reference[] {
  const urls = [
    ...(['link', 'image', 'definition'] as const)
      .flatMap((type) => nodesOf(tree, type))
      .map((node) => ({ node, url: node.url })),
    ...nodesOf(tree, 'html').flatMap((node) =>
      Array.from(node.value.matchAll(HTML_URL), ([, url = '']) => ({ node, url })),
    ),
  ]
  return urls
    .filter(({ url }) => !ABSOLUTE_URL.test(url))
    .map(({ node, url }) => {
      const [path = '', hash = ''] = url.split(/(?=#)/, 2)
      return url.startsWith('#') ? { node, path: '', hash: url } : { node, path: decodeURIComponent(path), hash }
    })
}

/** The fragments that lead to a page's headings, each with its `#`. */
export function anchorsOf(tree: Root): string[] {
  const slugger = new GithubSlugger()
  return nodesOf(tree, 'heading').map((heading) => `#${slugger.slug(toString(heading))}`)
}

/** Returns the body of the first table whose header starts with `columns`. Each cell is its Markdown source. */
export function readTable(markdown: string, columns: readonly string[]): string[][] {
  const sourceOf = ({ children }: TableCell): string =>
    children.map((child) => markdown.slice(...rangeOf(child))).join('')
  const table = nodesOf(parseMarkdown(markdown), 'table')
    .map(({ children }) => children.map((row) => row.children.map(sourceOf)))
    .find(([header]) => columns.every((name, index) => header?.[index] === name))
  if (!table) throw new Error(`No table starts with the columns ${columns.join(' | ')}`)
  return table.slice(1)
}

/** The start and end of a parsed node in its source. */
export function rangeOf({ position }: Nodes): [start: number, end: number] {
  return [position!.start.offset!, position!.end.offset!]
}
