import type { KubeObject } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import { specOf } from '../../registry/common.ts'
import {
  assign,
  fieldsAt,
  int64At,
  isSet,
  listAt,
  mapAt,
  semanticEqual,
  stringAt,
  type Fields,
} from '../../resources/fields.ts'
import { isPathSegmentName } from '../../../lib/validation/names.ts'
import { refusal, type AdmissionPlugin, type AdmissionWrite } from '../plugin.ts'

/** Applies a RuntimeClass's overhead, node selector and tolerations to new pods (`plugin/pkg/admission/runtimeclass`). */
export const runtimeClass: AdmissionPlugin = {
  resources: ['pods'],
  subresources: [''],
  operations: ['CREATE'],
  admit(write) {
    return isSet(specOf(write.object!), 'runtimeClassName') ? applyClass(write) : undefined
  },
  validate(write) {
    return isSet(specOf(write.object!), 'runtimeClassName') || givesOverhead(write) ? checkOverhead(write) : undefined
  },
}

async function applyClass(write: AdmissionWrite): Promise<void> {
  const spec = specOf(write.object!)
  const found = await classOf(write)
  const overhead = fieldsAt(found, 'overhead')
  if (overhead !== undefined) {
    if (Object.keys(mapAt(spec, 'overhead')).length > 0) checkSame(write, overhead)
    assign(spec, 'overhead', isSet(overhead, 'podFixed') ? { ...mapAt(overhead, 'podFixed') } : undefined)
  }
  const scheduling = fieldsAt(found, 'scheduling')
  if (scheduling === undefined) return
  const selector = { ...mapAt(spec, 'nodeSelector') }
  for (const [key, value] of Object.entries(mapAt(scheduling, 'nodeSelector'))) {
    const own = selector[key]
    if (own !== undefined && own !== value) {
      const wanted = `runtimeClass.scheduling.nodeSelector[${key}] = ${value}`
      throw refusal(write, `conflict: ${wanted}; pod.spec.nodeSelector[${key}] = ${own}`)
    }
    selector[key] = value
  }
  if (Object.keys(selector).length > 0) spec['nodeSelector'] = selector
  const tolerations = mergeTolerations([...listAt(spec, 'tolerations'), ...listAt(scheduling, 'tolerations')])
  if (tolerations.length > 0) spec['tolerations'] = tolerations
}

/** Rejects a pod whose overhead differs from that of its RuntimeClass. */
async function checkOverhead(write: AdmissionWrite): Promise<void> {
  const overhead = fieldsAt(await classOf(write), 'overhead')
  if (Object.keys(mapAt(overhead, 'podFixed')).length > 0) checkSame(write, overhead!)
  else if (givesOverhead(write))
    throw refusal(write, 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead')
}

function givesOverhead({ object }: AdmissionWrite): boolean {
  return Object.keys(mapAt(specOf(object!), 'overhead')).length > 0
}

function checkSame(write: AdmissionWrite, overhead: Fields): void {
  if (semanticEqual(mapAt(specOf(write.object!), 'overhead'), mapAt(overhead, 'podFixed'))) return
  throw refusal(write, "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead")
}

async function classOf(write: AdmissionWrite): Promise<KubeObject | undefined> {
  const name = stringAt(specOf(write.object!), 'runtimeClassName')
  if (name === '') return undefined
  const problems = isPathSegmentName(name)
  if (problems.length > 0) throw new Error(`invalid resource name ${goQuote(name)}: [${problems.join(' ')}]`)
  const found = await write.scope.host.lookup('node.k8s.io', 'runtimeclasses', '', name)
  if (found === undefined) throw refusal(write, `pod rejected: RuntimeClass ${goQuote(name)} not found`)
  return found
}

/** Drops each toleration that another one covers (`pkg/util/tolerations: MergeTolerations`). */
function mergeTolerations(all: readonly Fields[]): Fields[] {
  const merged: Fields[] = []
  all.forEach((one, i) => {
    const later = all.slice(i + 1).filter((other) => !semanticEqual(one, other))
    if (![...merged, ...later].some((other) => isSuperset(other, one))) merged.push(one)
  })
  return merged
}

function isSuperset(wide: Fields, narrow: Fields): boolean {
  if (semanticEqual(wide, narrow)) return true
  const [operator, key, effect] = ['operator', 'key', 'effect'].map((name) => stringAt(wide, name))
  if (stringAt(narrow, 'key') !== key && (key !== '' || operator !== 'Exists')) return false
  if (stringAt(narrow, 'effect') !== effect && effect !== '') return false
  const seconds = effect === 'NoExecute' ? int64At(wide, 'tolerationSeconds') : undefined
  if (seconds !== undefined && (int64At(narrow, 'tolerationSeconds') ?? Infinity) > seconds) return false
  if (operator === 'Exists') return true
  if (operator !== 'Equal' && operator !== '') return false
  return stringAt(narrow, 'operator') === 'Equal' && stringAt(narrow, 'value') === stringAt(wide, 'value')
}
