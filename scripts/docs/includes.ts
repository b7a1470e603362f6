// Git hosts cannot include files, so a guide holds committed copies of its example's code, between two comments:
//
//   <!-- include: examples/NAME/FILE -->        the whole file, which the reader saves
//   <!-- excerpt: examples/NAME/FILE TEXT -->   the top-level statement whose first line contains TEXT
//   <!-- end -->
import { readFileSync } from 'node:fs'
import { extname, join } from 'node:path'

const BLOCK =
  /^(<!-- (?:include|excerpt): (examples\/[\w-]+)\/(\S+)(?: ([^\n]+))? -->)\n(?:(?!<!-- (?:include|excerpt)).)*?^<!-- end -->$/gms

/** Replaces each included file and excerpt with its current content. The caption is the file's path in the example. */
export function updateIncludes(markdown: string, root: string): string {
  return markdown.replaceAll(BLOCK, (_, marker: string, example: string, file: string, text: string | undefined) => {
    const source = readFileSync(join(root, example, file), 'utf8').trimEnd()
    const code = text === undefined ? source : statementWith(text, source)
    if (code === undefined) throw new Error(`No statement of ${example}/${file} has "${text}" in its first line`)
    const caption = text === undefined ? `\`${file}\`:` : `From \`${file}\`, which you copied:`
    const block = ['```' + extname(file).slice(1), code, '```'].join('\n')
    return [marker, caption, block, '<!-- end -->'].join('\n\n')
  })
}

/**
 * Returns the multi-line top-level statement whose first line contains `text`. The source is formatted, so the
 * statement ends at the first closing bracket that is not indented.
 */
function statementWith(text: string, source: string): string | undefined {
  const statements = source.match(/^\w.*[{([]\n(?:(?: .*)?\n)*[})\]].*/gm) ?? []
  return statements.find((statement) => statement.split('\n')[0]!.includes(text))
}

/** Blanks the included files and excerpts, keeping the line numbers. */
export function withoutIncludes(markdown: string): string {
  return markdown.replaceAll(BLOCK, (block) => block.replaceAll(/[^\n]/g, ''))
}
