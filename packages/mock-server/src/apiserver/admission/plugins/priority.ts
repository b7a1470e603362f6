import type { KubeObject } from '@freshread/core'
import { specOf } from '../../registry/common.ts'
import { isSet, isTrueAt, numberAt, stringAt } from '../../resources/fields.ts'
import { refusal, type AdmissionPlugin, type AdmissionWrite } from '../plugin.ts'

const GROUP = 'scheduling.k8s.io'

/** Sets a pod's priority from its PriorityClass, and rejects a second default class (`plugin/pkg/admission/priority`). */
export const priority: AdmissionPlugin = {
  resources: ['pods', `priorityclasses.${GROUP}`],
  subresources: [''],
  operations: ['CREATE', 'UPDATE'],
  admit(write) {
    const { scope, object, current } = write
    if (scope.resource.resource !== 'pods') return undefined
    if (current === undefined) {
      const name = stringAt(specOf(object!), 'priorityClassName')
      return name === '' ? setPriority(write, defaultClass(write)) : setNamedPriority(write, name)
    }
    const [spec, before] = [specOf(object!), specOf(current)]
    for (const name of ['priority', 'preemptionPolicy'])
      if (!isSet(spec, name) && isSet(before, name)) spec[name] = before[name]
    return undefined
  },
  validate(write) {
    const { scope, object, current } = write
    if (scope.resource.resource === 'pods' || !isTrueAt(object, 'globalDefault')) return
    const other = defaultClass(write)
    if (other === undefined || (current !== undefined && other.metadata.name === object!.metadata.name)) return
    const text = `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`
    throw refusal(write, text)
  },
}

/** Sets the priority from the PriorityClass that the pod names. */
async function setNamedPriority(write: AdmissionWrite, name: string): Promise<void> {
  const found = await write.scope.host.lookup(GROUP, 'priorityclasses', '', name)
  if (found === undefined) throw refusal(write, `no PriorityClass with name ${name} was found`)
  setPriority(write, found)
}

function setPriority(write: AdmissionWrite, found: KubeObject | undefined): void {
  const spec = specOf(write.object!)
  if (found !== undefined) spec['priorityClassName'] = found.metadata.name
  const value = numberAt(found, 'value') ?? 0
  const own = numberAt(spec, 'priority')
  if (own !== undefined && own !== value) {
    const computed = `priority admission controller computed ${value} from the given PriorityClass name`
    throw refusal(write, `the integer value of priority (${own}) must not be provided in pod spec; ${computed}`)
  }
  spec['priority'] = value
  const policy = found === undefined ? 'PreemptLowerPriority' : stringAt(found, 'preemptionPolicy')
  if (policy === '') return
  const ownPolicy = stringAt(spec, 'preemptionPolicy')
  if (ownPolicy !== '' && ownPolicy !== policy) {
    const computed = `priority admission controller computed ${policy} from the given PriorityClass name`
    const text = `the string value of PreemptionPolicy (${ownPolicy}) must not be provided in pod spec; ${computed}`
    throw refusal(write, text)
  }
  spec['preemptionPolicy'] = policy
}

/** Returns the global default PriorityClass. If there are several, the one with the lowest value wins. */
function defaultClass({ scope }: AdmissionWrite): KubeObject | undefined {
  const defaults = [...scope.host.admissionObjects.of('priorityclasses').values()]
  return defaults.sort((a, b) => (numberAt(a, 'value') ?? 0) - (numberAt(b, 'value') ?? 0))[0]
}
