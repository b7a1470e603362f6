import { StatusError } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import { Quantity } from '../../../lib/go/quantity.ts'
import { specOf, statusOf } from '../../registry/common.ts'
import { podTotal } from '../../registry/core/pod-total.ts'
import { fieldsAt, listAt, mapAt, semanticEqual, stringAt, type Fields } from '../../resources/fields.ts'
import { labelsOf } from '../../metadata/labels.ts'
import { refusal, type AdmissionPlugin } from '../plugin.ts'

/**
 * Rejects a pod resize if the new requests exceed the node's allocatable resources, or if the node does not run Linux
 * (`plugin/pkg/admission/podresize`).
 */
export const podResizeValidator: AdmissionPlugin = {
  resources: ['pods'],
  subresources: ['resize'],
  operations: ['UPDATE'],
  async validate(write) {
    const [object, current] = [write.object!, write.current!]
    const name = stringAt(specOf(object), 'nodeName')
    if (name === '' || object.metadata.generation === current.metadata.generation) return
    const node = await write.scope.host.lookup('', 'nodes', '', name)
    if (node === undefined) throw refusal(write, `node ${goQuote(name)} not found`)
    const system = labelsOf(node)['kubernetes.io/os'] ?? 'linux'
    if (system !== 'linux') {
      const text = `pod resize is only supported on linux nodes, node ${goQuote(name)} is ${goQuote(system)}`
      throw withCause(refusal(write, text), 'UnsupportedPlatform')
    }
    if (semanticEqual(requestsOf(specOf(object)), requestsOf(specOf(current)))) return
    const allocatable = mapAt(statusOf(node), 'allocatable')
    const requests = podTotal(specOf(object), 'requests')
    const lacks = (['cpu', 'memory'] as const).flatMap((resource) => {
      const requested = Quantity.parse(requests[resource] ?? '0')
      const room = Quantity.parse(allocatable[resource] ?? '0')
      if (requested.compare(room) <= 0) return []
      const amount = (quantity: Quantity): bigint => (resource === 'cpu' ? quantity.milliValue : quantity.value)
      return [`${resource}, requested: ${amount(requested)}, allocatable: ${amount(room)}`]
    })
    if (lacks.length === 0) return
    const text = `node didn't have enough allocatable resources: ${lacks.join('; ')}`
    throw withCause(refusal(write, text), 'NodeCapacity')
  },
}

/** Returns the requests of a pod and of each of its containers. */
function requestsOf(spec: Fields): unknown[] {
  const owners = [spec, ...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')]
  return owners.map((owner) => mapAt(fieldsAt(owner, 'resources'), 'requests'))
}

function withCause({ status }: StatusError, reason: string): StatusError {
  return new StatusError({ ...status, details: { ...status.details, causes: [{ reason }] } })
}
