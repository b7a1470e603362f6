import type { MarkdownRenderer } from 'vitepress'

/** The characters of code that fit side by side in a table, with some room for its other text. */
const MAX_CODE_CHARACTERS = 70

/** Marks each table whose code is too wide for columns. The theme puts such a table's cells below each other, with labels. */
export function stackWideTables(md: MarkdownRenderer): void {
  md.core.ruler.push('stack-wide-tables', ({ tokens }) => {
    for (const [start, token] of tokens.entries()) {
      if (token.type !== 'table_open') continue
      const end = tokens.findIndex(({ type }, index) => index > start && type === 'table_close')
      const table = tokens.slice(start, end)
      const contentOf = (cell: typeof token): (typeof token)[] => table[table.indexOf(cell) + 1]?.children ?? []
      const labels = table
        .filter(({ type }) => type === 'th_open')
        .map((th) =>
          contentOf(th)
            .map(({ content }) => content)
            .join(''),
        )
      const cells = table.filter(({ type }) => type === 'td_open')
      const widths = labels.map(() => 0)
      for (const [index, cell] of cells.entries()) {
        const column = index % labels.length
        const lengths = contentOf(cell).map(({ type, content }) => (type === 'code_inline' ? content.length : 0))
        widths[column] = Math.max(widths[column]!, ...lengths)
      }
      if (widths.reduce((sum, width) => sum + width) <= MAX_CODE_CHARACTERS) continue
      for (const [index, cell] of cells.entries()) cell.attrSet('data-label', labels[index % labels.length]!)
    }
  })
}
