import { FILE_HEADERS_ONLY, createTwoFilesPatch } from 'diff'
import { parse, stringify } from 'yaml'
import { stringifyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { identityOf } from './identity.ts'

/** The unified diff of two objects as YAML, or `''` if they are equal. A missing object is an empty file. */
export function unifiedDiff(before: KubeObject | undefined, after: KubeObject | undefined): string {
  const [oldJson, newJson] = [before, after].map((object) => object && stringifyJson(object).text)
  if (oldJson === newJson) return ''
  const [oldText, newText] = [toYaml(oldJson), toYaml(newJson)]
  if (oldText === newText) return ''
  const path = identityOf(after ?? before!).replace('//', '/')
  const [oldName, newName] = [before ? `live/${path}` : '/dev/null', after ? `merged/${path}` : '/dev/null']
  const options = { context: 3, headerOptions: FILE_HEADERS_ONLY }
  return createTwoFilesPatch(oldName, newName, oldText, newText, undefined, undefined, options)
}

/** Starts from JSON text, which has the exact digits of large integers. */
function toYaml(json: string | undefined): string {
  if (json === undefined) return ''
  // The check for duplicate keys takes quadratic time.
  const value: unknown = parse(json, { intAsBigInt: true, uniqueKeys: false, mapAsMap: true })
  // Like Kubernetes, YAML 1.1 quotes strings such as "on".
  return stringify(value, {
    compat: 'yaml-1.1',
    sortMapEntries: true,
    indentSeq: false,
    lineWidth: 0,
    singleQuote: false,
  })
}
