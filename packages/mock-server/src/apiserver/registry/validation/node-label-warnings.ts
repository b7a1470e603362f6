import { isLabelValue } from '@freshread/core/apiserver'
import { listAt, mapAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'

/** The warning for each deprecated node label (`pkg/api/node/util.go`). */
const DEPRECATED: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'beta.kubernetes.io/arch': 'deprecated since v1.14; use "kubernetes.io/arch" instead',
    'beta.kubernetes.io/os': 'deprecated since v1.14; use "kubernetes.io/os" instead',
    'failure-domain.beta.kubernetes.io/region': 'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
    'failure-domain.beta.kubernetes.io/zone': 'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
    'beta.kubernetes.io/instance-type': 'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
    'app.kubernetes.io/created-by': 'deprecated since v1.9',
    'scheduler.alpha.kubernetes.io/preferAvoidPods': 'deprecated since v1.22; use Taints and Tolerations instead',
    'node-role.kubernetes.io/master': 'deprecated since v1.20; use "node-role.kubernetes.io/control-plane" instead',
  }),
)

/** Warns if a node label is deprecated. */
export function nodeLabelWarnings(path: string, label: string): string[] {
  const text = DEPRECATED.get(label)
  return text === undefined ? [] : [`${path}: ${text}`]
}

/** Like `nodeLabelWarnings`, but the warning includes the label. */
export function namedLabelWarnings(path: string, label: string): string[] {
  const text = DEPRECATED.get(label)
  return text === undefined ? [] : [`${path}: ${label} is ${text}`]
}

/** Warns about deprecated labels in `nodeSelectorTerms` (`GetWarningsForNodeSelectorTerm`). */
export function selectorTermsWarnings(path: string, affinity: Fields | undefined): string[] {
  return listAt(affinity, 'nodeSelectorTerms').flatMap((term, i) =>
    selectorTermWarnings(`${path}.nodeSelectorTerms[${i}]`, term),
  )
}

/**
 * Warns about deprecated labels in one node selector term.
 *
 * @param withValues whether to also warn about invalid label values
 */
export function selectorTermWarnings(path: string, term: Fields | undefined, withValues = false): string[] {
  return listAt(term, 'matchExpressions').flatMap((expression, i) => {
    const at = `${path}.matchExpressions[${i}]`
    const wrong = stringsAt(expression, 'values').flatMap((value, j) =>
      isLabelValue(value).map((why) => `${at}.values[${j}]: ${value} is invalid, ${why}`),
    )
    return [...namedLabelWarnings(`${at}.key`, stringAt(expression, 'key')), ...(withValues ? wrong : [])]
  })
}

/** Warns about deprecated labels in a label selector for nodes (`GetWarningsForNodeSelector`). */
export function nodeSelectorWarnings(path: string, selector: Fields | undefined): string[] {
  const labels = Object.keys(mapAt(selector, 'matchLabels'))
  return [
    ...selectorTermWarnings(path, selector),
    ...labels.flatMap((label) => nodeLabelWarnings(`${path}.matchLabels.${label}`, label)),
  ]
}
