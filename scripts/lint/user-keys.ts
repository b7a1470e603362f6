// An oxlint rule that forbids unsafe assignments to objects whose keys come from users.

/** The fields of an ESTree node that this rule reads. */
interface Node {
  readonly type: string
  readonly left?: Node
  readonly callee?: Node
  readonly object?: Node
  readonly property?: Node
  readonly computed?: boolean
  readonly name?: string
}

interface Context {
  report(problem: { readonly node: Node; readonly message: string }): void
}

/** Variable names that this repository uses for array indexes, which are safe as keys. */
const INDEX_NAMES: ReadonlySet<string | undefined> = new Set(['i', 'j', 'at', 'index', 'last', 'next'])

const message = 'a key called __proto__ is lost by an assignment: use setOwn, a spread or Object.fromEntries'

/** Reports `map[key] = value` and `Object.assign(map, other)`, which set the prototype if a key is `__proto__`. */
const noAssignment = {
  create: (context: Context) => ({
    AssignmentExpression(node: Node) {
      const { type, computed, property } = node.left!
      if (type !== 'MemberExpression' || computed !== true || property?.type !== 'Identifier') return
      if (!INDEX_NAMES.has(property.name)) context.report({ node, message })
    },
    CallExpression(node: Node) {
      const { object, property } = node.callee!
      if (object?.name === 'Object' && property?.name === 'assign') context.report({ node, message })
    },
  }),
}

export default { meta: { name: 'user-keys' }, rules: { 'no-assignment': noAssignment } }
