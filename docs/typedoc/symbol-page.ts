// The parts of a symbol's page.
import { type DeclarationReflection, ReflectionKind, type SignatureReflection, type SomeType } from 'typedoc'
import type { MarkdownThemeContext } from 'typedoc-plugin-markdown'
import { repository } from '../repository.ts'
import { importOf } from './imports.ts'
import { declarationOf } from './reflections.ts'

/** States what kind of symbol it is, where it is defined and how to import it. */
export function renderHeader(context: MarkdownThemeContext, symbol: DeclarationReflection): string {
  const kind = ReflectionKind.singularString(symbol.kind)
  const source = symbol.sources![0]!
  const path = `\`${source.fileName}\``
  const reExports = symbol.project
    .children!.flatMap(({ children }) => children ?? [])
    .filter((each) => each !== symbol && declarationOf(each) === symbol)
    .map(({ name, parent }) => {
      const entryPoint = `[\`${parent!.name}\`](${context.urlTo(parent!)})`
      return name === symbol.name ? entryPoint : `${entryPoint} as \`${name}\``
    })
  return [
    `<div class="origin">\n\n${kind}, defined in ${repository ? `[${path}](${source.url})` : path}.`,
    reExports.length > 0 ? `Also exported by ${reExports.join(', ')}.` : '',
    `\n</div>\n\n${importOf(symbol)}`,
  ].join('\n')
}

/** Unlike the plugin, lists parameters and the result only where that adds to the signature. */
export function renderSignature(
  { partials, helpers }: MarkdownThemeContext,
  signature: SignatureReflection,
  { headingLevel, hideTitle = false }: { headingLevel: number; hideTitle?: boolean | undefined },
): string {
  const { parameters = [], typeParameters = [], type } = signature
  const comment = signature.comment ?? signature.parent.comment
  const returns = comment?.getTag('@returns')
  const hasDetails = (each: SomeType | undefined): boolean => each !== undefined && helpers.hasUsefulTypeDetails(each)
  const blocks = [
    !hideTitle && partials.signatureTitle(signature),
    comment && partials.comment(comment, { showTags: false }),
    typeParameters.some((each) => each.comment) && partials.typeParametersTable(typeParameters),
    parameters.some((each) => each.comment || hasDetails(each.type)) && partials.parametersTable(parameters),
    hasDetails(type)
      ? partials.signatureReturns(signature, { headingLevel })
      : returns && `**Returns** ${helpers.getCommentParts(returns.content)}`,
    comment && partials.comment(comment, { showSummary: false }),
    partials.inheritance(signature, { headingLevel }),
  ]
  return blocks.filter(Boolean).join('\n\n')
}

export function renderAccessor({ partials }: MarkdownThemeContext, accessor: DeclarationReflection): string {
  const { getSignature, setSignature } = accessor
  const comment = accessor.comment ?? getSignature?.comment ?? setSignature?.comment
  const blocks = [
    getSignature && partials.signatureTitle(getSignature, { accessor: 'get' }),
    setSignature && partials.signatureTitle(setSignature, { accessor: 'set' }),
    comment && partials.comment(comment),
  ]
  return blocks.filter(Boolean).join('\n\n')
}
