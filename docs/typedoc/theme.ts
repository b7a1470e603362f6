// Adapts the Markdown plugin's pages by replacing some of its partials.
import { type DeclarationReflection, type Reflection, ReflectionKind } from 'typedoc'
import { type MarkdownPageEvent, MarkdownTheme, MarkdownThemeContext } from 'typedoc-plugin-markdown'
import { renderEntryPoint, renderIndex } from './lists.ts'
import { declarationOf } from './reflections.ts'
import { renderAccessor, renderHeader, renderSignature } from './symbol-page.ts'

export class ReferenceTheme extends MarkdownTheme {
  override getRenderContext(page: MarkdownPageEvent<Reflection>): MarkdownThemeContext {
    return new ReferenceContext(this, page, this.application.options)
  }
}

class ReferenceContext extends MarkdownThemeContext {
  constructor(...parameters: ConstructorParameters<typeof MarkdownThemeContext>) {
    super(...parameters)
    const { model } = this.page
    const standard = this.partials
    this.partials = {
      ...standard,
      body: (container, options) =>
        container.isProject() ? renderIndex(this, container) : standard.body(container, options),
      memberWithGroups: (container, options) =>
        container.kindOf(ReflectionKind.Module)
          ? renderEntryPoint(this, container)
          : standard.memberWithGroups(container, options),
      pageTitle: () =>
        model.isDeclaration() && !model.kindOf(ReflectionKind.Module)
          ? `${standard.pageTitle()}\n\n${renderHeader(this, model)}`
          : standard.pageTitle(),
      // The header names the source.
      sources: () => '',
      signature: (signature, options) => renderSignature(this, signature, options),
      // Overloads and constructors follow each other without headings of their own.
      signatures: (member, options) => this.#renderOverloads(member, options),
      constructor: (member, options) => this.#renderOverloads(member, options),
      accessor: (member) => renderAccessor(this, member),
      // Tags get a bold label. As headings, they would fill the outline and the search results.
      comment: (comment, options) => standard.comment(comment, { ...options, headingLevel: 0 }),
      inheritance: ({ inheritedFrom }) =>
        inheritedFrom?.reflection ? `Inherited from ${standard.typeAndParent(inheritedFrom)}.` : '',
    }
  }

  override urlTo(reflection: Reflection): string {
    return super.urlTo(declarationOf(reflection))
  }

  #renderOverloads({ signatures = [] }: DeclarationReflection, options: { headingLevel: number }): string {
    const ordered = signatures.toSorted((a, b) => Number(a.isDeprecated()) - Number(b.isDeprecated()))
    return ordered.map((signature) => renderSignature(this, signature, options)).join('\n\n')
  }
}
