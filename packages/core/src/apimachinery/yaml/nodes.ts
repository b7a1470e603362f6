import { newYAMLError } from './cursor.ts'
import type { EventReader } from './events.ts'

/** A node of a document's syntax tree. */
export interface YAMLNode {
  readonly kind: 'mapping' | 'sequence' | 'scalar' | 'alias'
  /** The zero-based line on which the node starts. */
  readonly line: number
  readonly value: string
  readonly tag: string
  /** Whether a scalar's type is inferred from its text. */
  readonly implicit: boolean
  /**
   * For a sequence, its items. For a mapping, its keys and values in alternation. For an alias, the one node that it
   * refers to.
   */
  readonly children: readonly YAMLNode[]
}

const NONE: YAMLNode[] = []

/**
 * Reads the next document and returns its root node, or `undefined` if no document is left. Throws a
 * {@link YAMLSyntaxError} for invalid input.
 */
export function readNodes(events: EventReader): YAMLNode | undefined {
  if (events.next().type === 'stream end') return undefined
  // Maps each anchor name to a one-item array that holds the anchored node. Every alias of the anchor uses that same
  // array as its `children`, which saves memory in a document with a million aliases.
  const anchors = new Map<string, [YAMLNode]>()
  const document: YAMLNode[] = []
  const open: YAMLNode[][] = [document]
  for (;;) {
    const { type, line, value, anchor, tag, implicit } = events.next()
    if (type === 'document end') return document[0]
    if (type === 'sequence end' || type === 'mapping end') {
      open.pop()
      continue
    }
    const children: YAMLNode[] | undefined = type === 'alias' ? anchors.get(value) : type === 'scalar' ? NONE : []
    if (children === undefined) throw newYAMLError(`unknown anchor '${value}' referenced`)
    const kind = type === 'sequence start' ? 'sequence' : type === 'mapping start' ? 'mapping' : type
    const node = { kind, line, value, tag, implicit, children } as YAMLNode
    open.at(-1)!.push(node)
    // Register the anchor before reading the children, because a collection may refer to itself.
    if (anchor !== undefined) anchors.set(anchor, [node])
    if (kind === 'sequence' || kind === 'mapping') open.push(children)
  }
}
