// The copy of the manual in a package.
//
// Pages keep their repository paths, except that the package's own README moves to the top.
import { existsSync, globSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { toString } from 'mdast-util-to-string'
import { hasInstallBlock, type InstallSource, withRegistrySteps } from './install-steps.ts'
import { parseMarkdown, rangeOf, type Reference, referencesOf } from './markdown.ts'
import { PUBLIC_PACKAGES } from './workspace.ts'

const PAGES = [
  'docs/**/*.md',
  ...PUBLIC_PACKAGES.map((name) => `packages/${name}/README.md`),
  'CHANGELOG.md',
  'SECURITY.md',
]
/** Folders that the site's build creates, which are not part of the manual. */
const GENERATED = ['docs/{api-reference,dist,node_modules}']

/** Settings for copying the manual into one package. */
export interface Layout {
  /** The root of the repository. */
  readonly root: string
  /** The page that becomes the package's README.md. */
  readonly readme: string
  readonly installSource: InstallSource
  /** The repository's web address and this version's tag, if the repository is public. */
  readonly repository?: { readonly url: string; readonly tag: string } | undefined
}

/** The path of each page in the package, by its path in the repository. */
export function manualPaths({ root, readme }: Pick<Layout, 'root' | 'readme'>): Map<string, string> {
  const pages = globSync([readme, ...PAGES], { cwd: root, exclude: GENERATED }).map((page) =>
    page.replaceAll('\\', '/'),
  )
  return new Map(pages.map((page) => [page, page === readme ? posix.basename(page) : page]))
}

/** Reads a page of the repository, with the install steps for the package's source. */
export function readPage(page: string, { root, installSource }: Layout): string {
  const markdown = readFileSync(join(root, page), 'utf8')
  return installSource === 'registry' ? withRegistrySteps(markdown, page) : markdown
}

/** The text of each page, by its path in the package. Only install steps, links and images differ from the repository's. */
export function manualFiles(layout: Layout): Map<string, string> {
  const paths = manualPaths(layout)
  return new Map([...paths].map(([page, path]) => [path, relink(page, paths, layout)]))
}

function relink(page: string, paths: ReadonlyMap<string, string>, layout: Layout): string {
  const { root, readme, installSource, repository } = layout
  const markdown = readPage(page, layout)
  // A registry's site shows the README without the package's other files.
  const isPackagePage = installSource === 'registry' && page === readme

  /** Returns the Markdown that replaces a link or image, or `undefined` to keep it. */
  function replacementOf({ node, path, hash }: Reference): string | undefined {
    const target = posix.join(posix.dirname(page), path)
    // A link that is dead in the repository stays, so that the package check reports it.
    if (path === '' || !existsSync(join(root, target))) return undefined
    // Remove images, because screenshots would double the manual's size.
    if (node.type === 'image' || (node.type === 'html' && node.value.startsWith('<picture>'))) return ''
    if (node.type !== 'link') return undefined

    const label = node.children.map((child) => markdown.slice(...rangeOf(child))).join('')
    const shipped = [target, posix.join(target, 'README.md')].find((file) => paths.has(file))
    if (repository !== undefined && (shipped === undefined || isPackagePage)) {
      // At the tag, a page with install steps would say forever that the package is unpublished.
      const hasSteps = shipped !== undefined && hasInstallBlock(readFileSync(join(root, shipped), 'utf8'))
      return `[${label}](${repository.url}/blob/${hasSteps ? 'HEAD' : repository.tag}/${encodeURI(shipped ?? target)}${hash})`
    }
    if (shipped !== undefined) {
      return `[${label}](${encodeURI(posix.relative(posix.dirname(paths.get(page)!), paths.get(shipped)!))}${hash})`
    }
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
