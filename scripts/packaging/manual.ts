// The copy of the manual in a package.
//
// Pages keep their repository paths, except that the package's own README moves to the top. Its links then have the
// form `docs/…`. That form also works on npm's site, which resolves it from the root of the repository.
import { existsSync, globSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { toString } from 'mdast-util-to-string'
import { parseMarkdown, rangeOf, type Reference, referencesOf } from './markdown.ts'
import { PUBLIC_PACKAGES } from './workspace.ts'

const PAGES = ['docs/**/*.md', ...PUBLIC_PACKAGES.map((name) => `packages/${name}/README.md`), 'SECURITY.md']
/** Folders that the site's build creates, which are not part of the manual. */
const GENERATED = ['docs/{api-reference,dist,node_modules}']

/** Settings for copying the manual into one package. */
export interface Layout {
  /** The root of the repository. */
  readonly root: string
  /** The page that becomes the package's README.md. */
  readonly readme: string
  /** The URL of the repository's files at this version, if the repository is public. */
  readonly sourceUrl?: string | undefined
}

/** The path of each page in the package, by its path in the repository. */
export function manualPaths({ root, readme }: Layout): Map<string, string> {
  const pages = globSync([readme, ...PAGES], { cwd: root, exclude: GENERATED }).map((page) =>
    page.replaceAll('\\', '/'),
  )
  return new Map(pages.map((page) => [page, page === readme ? 'README.md' : page]))
}

/** The text of each page, by its path in the package. Only links and images differ from the repository's text. */
export function manualFiles(layout: Layout): Map<string, string> {
  const paths = manualPaths(layout)
  return new Map([...paths].map(([page, path]) => [path, relink(page, paths, layout)]))
}

function relink(page: string, paths: ReadonlyMap<string, string>, { root, sourceUrl }: Layout): string {
  const markdown = readFileSync(join(root, page), 'utf8')

  /** Returns the Markdown that replaces a link or image, or `undefined` to keep it. */
  function replacementOf({ node, path, hash }: Reference): string | undefined {
    const target = posix.join(posix.dirname(page), path)
    // A link that is dead in the repository stays, so that the package check reports it.
    if (path === '' || !existsSync(join(root, target))) return undefined
    // Remove images, because screenshots would double the manual's size.
    if (node.type === 'image' || (node.type === 'html' && node.value.startsWith('<picture>'))) return ''
    if (node.type !== 'link') return undefined

    const label = node.children.map((child) => markdown.slice(...rangeOf(child))).join('')
    const shipped = paths.get(target) ?? paths.get(posix.join(target, 'README.md'))
    if (shipped !== undefined) {
      return `[${label}](${encodeURI(posix.relative(posix.dirname(paths.get(page)!), shipped))}${hash})`
    }
    if (sourceUrl !== undefined) return `[${label}](${sourceUrl}/${encodeURI(target)}${hash})`
    return toString(node) === target ? `${label} (in the repository)` : `${label} (\`${target}\` in the repository)`
  }

  // Edit each node once, although a `<picture>` has several references. Edit backwards, so that offsets stay valid.
  const references = new Map(referencesOf(parseMarkdown(markdown)).map((reference) => [reference.node, reference]))
  let text = markdown
  for (const reference of [...references.values()].sort((a, b) => rangeOf(b.node)[0] - rangeOf(a.node)[0])) {
    const [start, end] = rangeOf(reference.node)
    const replacement = replacementOf(reference)
    if (replacement !== undefined) text = text.slice(0, start) + replacement + text.slice(end)
  }
  return text
}
