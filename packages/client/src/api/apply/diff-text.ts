// This module is loaded on demand. It must not import a module that only `KubeClient` uses otherwise, or esbuild wraps the
// whole client in lazy initializers, from which it cannot drop unused code.
import { FILE_HEADERS_ONLY, type StructuredPatchHunk, formatPatch, structuredPatch } from 'diff'
import { stringifyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { jsonToYaml } from './json-to-yaml.ts'

const CONTEXT_LINES = 3
/** Limits the search for the shortest diff, whose time is quadratic in the number of added and removed lines. */
const MAX_EDIT_LENGTH = 2000

/** The unified diff of two objects as YAML, or `''` if they are equal. A missing object is an empty file. */
export function unifiedDiff(identity: string, before: KubeObject | undefined, after: KubeObject | undefined): string {
  const [oldJson, newJson] = [before, after].map((object) => object && stringifyJson(object).text)
  if (oldJson === newJson) return ''
  const [oldText, newText] = [toYaml(oldJson), toYaml(newJson)]
  if (oldText === newText) return ''
  const path = identity.replace('//', '/')
  const [oldFileName, newFileName] = [before ? `live/${path}` : '/dev/null', after ? `merged/${path}` : '/dev/null']
  const options = { context: CONTEXT_LINES, maxEditLength: MAX_EDIT_LENGTH }
  const shortest = structuredPatch('', '', oldText, newText, undefined, undefined, options)
  const hunks = shortest?.hunks ?? [singleHunk(oldText, newText)]
  return formatPatch({ oldFileName, newFileName, oldHeader: undefined, newHeader: undefined, hunks }, FILE_HEADERS_ONLY)
}

/** Returns one hunk that replaces everything from the first changed line to the last. */
function singleHunk(oldText: string, newText: string): StructuredPatchHunk {
  const [before, after] = [oldText.split('\n').slice(0, -1), newText.split('\n').slice(0, -1)]
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && before[head] === after[head]) head++
  let tail = 0
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  const leading = before.slice(0, head).slice(-CONTEXT_LINES)
  const trailing = before.slice(before.length - tail).slice(0, CONTEXT_LINES)
  const [removed, added] = [before.slice(head, before.length - tail), after.slice(head, after.length - tail)]
  const start = head - leading.length + 1
  const context = leading.length + trailing.length
  const marked = (mark: string, lines: string[]): string[] => lines.map((line) => mark + line)
  return {
    oldStart: start,
    oldLines: context + removed.length,
    newStart: start,
    newLines: context + added.length,
    lines: [...marked(' ', leading), ...marked('-', removed), ...marked('+', added), ...marked(' ', trailing)],
  }
}

function toYaml(json: string | undefined): string {
  return json === undefined ? '' : jsonToYaml(json, { sortKeys: true })
}
