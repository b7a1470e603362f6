// An oxlint rule that forbids `JSON.stringify` in messages that imitate Go's, because Go quotes strings differently.

/** The fields of an ESTree node that this rule reads. */
interface Node {
  readonly type: string
  readonly parent?: Node
  readonly quasis?: readonly { readonly value: { readonly raw: string } }[]
  readonly callee?: Node
  readonly object?: Node
  readonly property?: Node
  readonly name?: string
}

interface Context {
  report(problem: { readonly node: Node; readonly message: string }): void
}

/** Whether a template literal's fixed text contains words, rather than only JSON keys and punctuation. */
function hasWords({ quasis = [] }: Node): boolean {
  const text = quasis.map(({ value }) => value.raw).join(' ')
  return /[a-z]{2}/i.test(text.replaceAll(/"\w+":|\\./g, ''))
}

const noJsonInText = {
  create: (context: Context) => ({
    CallExpression(node: Node) {
      const { callee, parent } = node
      const isStringify = callee?.object?.name === 'JSON' && callee.property?.name === 'stringify'
      if (!isStringify || parent?.type !== 'TemplateLiteral' || !hasWords(parent)) return
      context.report({ node, message: 'Go does not quote as JSON does: goQuote is its %q, goJSON its json.Marshal' })
    },
  }),
}

export default { meta: { name: 'go-text' }, rules: { 'no-json-in-text': noJsonInText } }
