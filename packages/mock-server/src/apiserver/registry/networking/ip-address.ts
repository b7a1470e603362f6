import type { KubeObject } from '@freshread/core'
import { goQuote, required, type FieldError, declared } from '@freshread/core/apiserver'
import { fieldsAt, stringAt } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'
import { declaredImmutable } from '../validation/common.ts'
import { validateCanonicalIP } from '../../../lib/validation/ip.ts'
import { checked, isDNSSubdomain, isPathSegmentName } from '../../../lib/validation/names.ts'
import { specOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'

/** IPAddresses. The name is the IP address, and `spec.parentRef` is immutable. */
export const ipAddress: KindRecord = {
  group: 'networking.k8s.io',
  resource: 'ipaddresses',
  table: { cells: ipAddressCells },
  validateName: (name) =>
    validateCanonicalIP('', name).map(({ body }) => body.slice(`Invalid value: ${goQuote(name)}: `.length)),
  validate: validateParent,
  validateUpdate: (object, current) => [
    ...validateParent(object),
    ...declaredImmutable('spec.parentRef', specOf(object)['parentRef'], specOf(current)['parentRef']),
  ],
}

function validateParent(object: KubeObject): FieldError[] {
  const path = 'spec.parentRef'
  const parent = fieldsAt(specOf(object), 'parentRef')
  if (parent === undefined) return [declared(required(path, ''))]
  const [group, resource, name, namespace] = ['group', 'resource', 'name', 'namespace'].map((field) =>
    stringAt(parent, field),
  )
  return [
    // Skip validation of an empty group, which means the core group, as in a reference to a Service.
    ...(group === '' ? [] : checked(`${path}.group`, group!, isDNSSubdomain)),
    ...checked(`${path}.resource`, resource!, isPathSegmentName),
    ...checked(`${path}.name`, name!, isPathSegmentName),
    ...checked(`${path}.namespace`, namespace!, isPathSegmentName),
    ...(resource === '' ? [declared(required(`${path}.resource`, ''))] : []),
    ...(name === '' ? [declared(required(`${path}.name`, ''))] : []),
  ]
}

function ipAddressCells(address: View, now: number): readonly unknown[] {
  const parent = address.at('spec', 'parentRef')
  let text = '<none>'
  if (parent.exists) {
    const group = parent.at('group').string()
    const namespace = parent.at('namespace').string()
    const resource = `${parent.at('resource').string()}${group === '' ? '' : `.${group}`}`.toLowerCase()
    text = [resource, ...(namespace === '' ? [] : [namespace]), parent.at('name').string()].join('/')
  }
  return [nameOf(address), text, ageOf(address, now)]
}
