import { readFileSync } from 'node:fs'
import { slug } from 'github-slugger'
import type { CommentDisplayPart, DeclarationReflection, RelativeLinkDisplayPart } from 'typedoc'
import { pageOf } from '../.vitepress/pages.ts'
import { repositoryPath } from '../paths.ts'

/** Checks that an entry point has an introduction, and points its links at the site's pages. */
export function linkIntroduction(module: DeclarationReflection): void {
  const { comment, project } = module
  const see = comment?.getTag('@see')
  if (!comment || !see) {
    throw new Error(
      `${module.name} has no introduction. Start its file with a @module comment that has a @see link to the manual`,
    )
  }

  function link(part: CommentDisplayPart): CommentDisplayPart {
    // TypeDoc would copy the linked file.
    if (part.kind === 'relative-link') return { kind: 'text', text: manualUrl(part) }
    const entry = part.kind === 'code' && project.children?.find(({ name }) => part.text === `\`${name}\``)
    return entry ? { kind: 'inline-tag', tag: '@linkcode', text: entry.name, target: entry } : part
  }

  function manualUrl({ target, targetAnchor, text }: RelativeLinkDisplayPart): string {
    const file = target === undefined ? undefined : project.files.resolvePath(target)
    // VitePress does not check anchors.
    if (file === undefined || (targetAnchor !== undefined && !anchorsOf(file).includes(targetAnchor))) {
      throw new Error(`The introduction of ${module.name} links to ${text}, which does not exist`)
    }
    return `/${pageOf(repositoryPath(file))}${targetAnchor === undefined ? '' : `#${targetAnchor}`}`
  }

  comment.summary = comment.summary.map(link)
  see.content = see.content.map(link)
}

function anchorsOf(file: string): string[] {
  return (readFileSync(file, 'utf8').match(/(?<=^#+ ).+/gm) ?? []).map((heading) => slug(heading))
}
