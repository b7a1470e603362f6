import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { anchorsOf, parseMarkdown, referencesOf } from './markdown.ts'

/** Describes each link of an unpacked package that leads to no file or heading of that package. URLs are not checked. */
export function deadLinks(directory: string): string[] {
  const files = globSync(['**/*.md', 'llms.txt'], { cwd: directory }).sort()
  const pages = new Map(files.map((file) => [file, parseMarkdown(readFileSync(join(directory, file), 'utf8'))]))

  function isAlive(page: string, path: string, hash: string): boolean {
    const target = path === '' ? page : join(dirname(page), path)
    // A link that leaves the package is dead: its target may exist here, but not on a user's machine.
    if (path.startsWith('/') || target.split(sep)[0] === '..') return false
    const tree = pages.get(target)
    if (tree === undefined) return existsSync(join(directory, target))
    return hash === '' || anchorsOf(tree).includes(decodeURIComponent(hash))
  }

  return [...pages].flatMap(([page, tree]) =>
    referencesOf(tree)
      .filter(({ path, hash }) => !isAlive(page, path, hash))
      .map(({ node, path, hash }) => `${page}:${node.position?.start.line}: ${path}${hash}`),
  )
}
