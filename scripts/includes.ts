import { readFileSync } from 'node:fs'
import { extname, join } from 'node:path'

/** A file's copy in a page. Git hosts cannot include files, so the copy is committed. */
const INCLUDE = /^<!-- include: (examples\/[\w-]+)\/(\S+) -->\n(?:(?!<!-- include).)*?^<!-- end -->$/gms

/** Replaces each included file with its current content, under its name within the example. */
export function updateIncludes(markdown: string, root: string): string {
  return markdown.replaceAll(INCLUDE, (_, example: string, file: string) => {
    const code = readFileSync(join(root, example, file), 'utf8').trimEnd()
    const block = ['```' + extname(file).slice(1), code, '```'].join('\n')
    return [`<!-- include: ${example}/${file} -->`, `\`${file}\`:`, block, '<!-- end -->'].join('\n\n')
  })
}

/** The included files, relative to the repository. */
export function includedFiles(markdown: string): string[] {
  return [...markdown.matchAll(INCLUDE)].map(([, example, file]) => `${example}/${file}`)
}

/** Blanks the included files, keeping the line numbers. */
export function withoutIncludes(markdown: string): string {
  return markdown.replaceAll(INCLUDE, (block) => block.replaceAll(/[^\n]/g, ''))
}
