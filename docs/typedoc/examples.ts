import type { CommentDisplayPart, ProjectReflection } from 'typedoc'

/** A paragraph that ends with a colon stays with the list that it introduces. */
const PARAGRAPH_END = /(?<!:)\n\n/

/**
 * Moves each comment's examples to the end of its first paragraph. A tag such as `@example` must follow all of a
 * comment's text, so a page would otherwise show every edge case before the usual call.
 */
export function moveExamplesUp(project: ProjectReflection): void {
  for (const { comment } of Object.values(project.reflections)) {
    if (!comment) continue
    const examples = comment.getTags('@example')
    const index = comment.summary.findIndex((part) => part.kind === 'text' && PARAGRAPH_END.test(part.text))
    if (examples.length === 0 || index === -1) continue
    const { text } = comment.summary[index]!
    const end = text.search(PARAGRAPH_END)
    comment.summary = comment.summary.toSpliced(
      index,
      1,
      textPart(text.slice(0, end)),
      ...examples.flatMap(({ name = 'Example', content }) => [textPart(`\n\n**${name}**\n\n`), ...content]),
      textPart(text.slice(end)),
    )
    comment.removeTags('@example')
  }
}

function textPart(text: string): CommentDisplayPart {
  return { kind: 'text', text }
}
