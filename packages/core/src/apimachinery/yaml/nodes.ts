import { newYAMLError } from './cursor.ts'
import type { EventReader } from './events.ts'

/** A part of a document. */
export interface YAMLNode {
  readonly kind: 'mapping' | 'sequence' | 'scalar' | 'alias'
  /** Where it begins, counted from zero. */
  readonly line: number
  readonly value: string
  readonly tag: string
  /** Of a scalar: its text says what it is. */
  readonly implicit: boolean
  /** Of a sequence its items, of a mapping keys and values in turns, of an alias what it stands for. */
  readonly children: readonly YAMLNode[]
}

const NONE: YAMLNode[] = []

/** Reads the next document; `undefined` when there is none. Throws a {@link YAMLSyntaxError}. */
export function readNodes(events: EventReader): YAMLNode | undefined {
  if (events.next().type === 'stream end') return undefined
  // All aliases of an anchor share one list of children, because a document can have a million of them.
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
    // From here on: a collection may contain itself.
    if (anchor !== undefined) anchors.set(anchor, [node])
    if (kind === 'sequence' || kind === 'mapping') open.push(children)
  }
}
