import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ProjectReflection, Router } from 'typedoc'
import { repositoryPath } from '../paths.ts'
import { symbolKey } from '../symbols.ts'

/**
 * Returns the URL of each symbol and member, by {@link symbolKey}.
 * @param out the folder of the rendered pages
 */
export function symbolUrls(project: ProjectReflection, router: Router, out: string): Record<string, string> {
  const urls: Record<string, string> = {}
  for (const symbol of project.children!.flatMap(({ children }) => children ?? [])) {
    const source = symbol.sources?.[0]?.fullFileName
    if (source === undefined || symbol.isReference()) continue
    const file = repositoryPath(source)
    const page = router.getFullUrl(symbol)
    urls[symbolKey(file, symbol.name)] = page
    // The router also names anchors that no page has, and VitePress does not check anchors.
    const rendered = new Set(readFileSync(join(out, page), 'utf8').match(/(?<=\{#|<a id=")[^}"]+/g))
    for (const member of symbol.children ?? []) {
      const anchor = router.getAnchor(member)
      if (anchor === undefined || !rendered.has(anchor)) continue
      urls[symbolKey(file, `${symbol.name}.${member.name}`)] = `${page}#${anchor}`
    }
  }
  return urls
}
