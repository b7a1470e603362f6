import type { KubeObject } from '@freshread/core'
import {
  copyJSON,
  declared,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  type FieldError,
} from '@freshread/core/apiserver'
import { decodeBase64 } from '../../../lib/go/base64.ts'
import {
  ensureFields,
  int64At,
  listAt,
  semanticEqual,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { timestamp } from '../../resources/system-fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { humanDuration } from '../../printers/human-duration.ts'
import type { View } from '../../printers/view.ts'
import { issuedError, requestIn, thrownBy } from '../../../lib/validation/certificates.ts'
import { validateSignerName } from '../validation/signer-name.ts'
import { isMain, selectable, specOf, statusOf } from '../common.ts'
import type { KindRecord } from '../kind.ts'
import { duplicateIndexes } from '../validation/duplicate-indexes.ts'

const USAGES = [
  'any',
  'cert sign',
  'client auth',
  'code signing',
  'content commitment',
  'crl sign',
  'data encipherment',
  'decipher only',
  'digital signature',
  'email protection',
  'encipher only',
  'ipsec end system',
  'ipsec tunnel',
  'ipsec user',
  'key agreement',
  'key encipherment',
  'microsoft sgc',
  'netscape sgc',
  'ocsp signing',
  's/mime',
  'server auth',
  'signing',
  'timestamping',
]
const ALWAYS_TRUE = ['Approved', 'Denied', 'Failed']
const DECISIONS = ['Approved', 'Denied']

/**
 * CertificateSigningRequests (`pkg/registry/certificates/certificates/strategy.go`). The mock does not verify
 * cryptographic signatures.
 */
export const certificateSigningRequest: KindRecord = {
  group: 'certificates.k8s.io',
  resource: 'certificatesigningrequests',
  resetFields: {
    '': [['spec'], ['status']],
    approval: [['spec'], ['status', 'certificate']],
    status: [['spec'], ['status', 'conditions']],
  },
  table: {
    cells: (request, now) => {
      const seconds = request.at('spec', 'expirationSeconds')
      return [
        nameOf(request),
        ageOf(request, now),
        request.at('spec', 'signerName').nonEmpty('<none>'),
        request.at('spec', 'username').string(),
        seconds.exists ? humanDuration(seconds.number() * 1000) : '<none>',
        signingRequestStatus(request),
      ]
    },
  },
  prepareForCreate(object, context) {
    const spec = ensureFields(object, 'spec')
    for (const name of ['username', 'uid', 'groups', 'extra']) delete spec[name]
    const { username, uid, groups, extra } = context.user
    if (username !== '') spec['username'] = username
    if (uid !== undefined && uid !== '') spec['uid'] = uid
    if (groups.length > 0) spec['groups'] = [...groups]
    if (extra !== undefined && Object.keys(extra).length > 0) spec['extra'] = copyJSON(extra)
    object['status'] = {}
  },
  prepareForUpdate(object, current, context) {
    object['spec'] = copyJSON(current['spec'])
    if (context.subresource === 'status') keepDecisions(object, current)
    if (context.subresource !== '') populateConditionTimestamps(object, current, context)
    if (context.subresource === 'approval') {
      const conditions = statusOf(object)['conditions']
      const status: Fields = copyJSON(statusOf(current))
      if (conditions === undefined) delete status['conditions']
      else status['conditions'] = conditions
      object['status'] = status
    }
  },
  validate: validateRequest,
  validateUpdate: (object, current, context) =>
    isMain(context) ? [] : [...validateRequest(object), ...validateChange(object, current, context)],
  ...selectable((object) => ({ 'spec.signerName': stringAt(specOf(object), 'signerName') }), ['spec.signerName']),
}

/** Restores the stored Approved and Denied conditions, which only the `approval` subresource may change. */
function keepDecisions(object: KubeObject, current: KubeObject): void {
  const [conditions, before] = [listAt(statusOf(object), 'conditions'), listAt(statusOf(current), 'conditions')]
  for (const type of DECISIONS) {
    const updated = conditions.filter((condition) => condition['type'] === type)
    const stored = before.filter((condition) => condition['type'] === type)
    if (updated.length === stored.length)
      updated.forEach((condition, i) => Object.assign(condition, copyJSON(stored[i])))
  }
}

function populateConditionTimestamps(object: KubeObject, current: KubeObject, context: StrategyContext): void {
  const now = timestamp(context.clock)
  const before = listAt(statusOf(current), 'conditions')
  for (const condition of listAt(statusOf(object), 'conditions')) {
    condition['lastUpdateTime'] ??= now
    if (condition['lastTransitionTime'] != null) continue
    const same = before.find((old) => old['type'] === condition['type'] && old['status'] === condition['status'])
    condition['lastTransitionTime'] = same?.['lastTransitionTime'] ?? now
  }
}

function validateRequest(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const errors: FieldError[] = []
  const error = thrownBy(() => requestIn(decodeBase64(stringAt(spec, 'request'))))
  if (error !== undefined) errors.push(invalid('spec.request', spec['request'] ?? null, error))
  const usages = stringsAt(spec, 'usages')
  if (usages.length === 0) errors.push(required('spec.usages', ''))
  usages.forEach((usage, i) => {
    if (!USAGES.includes(usage)) errors.push(notSupported(`spec.usages[${i}]`, usage, USAGES))
  })
  const repeated = duplicateIndexes(usages)
  usages.forEach((usage, i) => {
    if (repeated.has(i)) errors.push(duplicate(`spec.usages[${i}]`, usage))
  })
  const signer = stringAt(spec, 'signerName')
  const legacy = 'the legacy signerName is not allowed via this API version'
  if (signer === 'kubernetes.io/legacy-unknown') errors.push(invalid('spec.signerName', signer, legacy))
  else errors.push(...validateSignerName('spec.signerName', signer))
  const expiration = int64At(spec, 'expirationSeconds')
  if (expiration !== undefined && expiration < 600) {
    const text = 'may not specify a duration less than 600 seconds (10 minutes)'
    errors.push(invalid('spec.expirationSeconds', expiration, text))
  }
  return [...errors, ...validateConditions(listAt(statusOf(object), 'conditions'))]
}

function validateConditions(conditions: readonly Fields[]): FieldError[] {
  const path = 'status.conditions'
  const errors: FieldError[] = []
  const seen = new Set<string>()
  for (const [i, condition] of conditions.entries()) {
    const [type, status] = [stringAt(condition, 'type'), stringAt(condition, 'status')]
    const allowed = ALWAYS_TRUE.includes(type) ? ['True'] : ['False', 'True', 'Unknown']
    if (type === '') errors.push(required(`${path}[${i}].type`, ''))
    if (status === '') errors.push(required(`${path}[${i}].status`, ''))
    else if (!allowed.includes(status)) errors.push(notSupported(`${path}[${i}].status`, status, allowed))
    if (seen.has(type)) errors.push(duplicate(`${path}[${i}].type`, type))
    seen.add(type)
  }
  if (DECISIONS.every((type) => seen.has(type))) {
    const members = DECISIONS.map((type) => `conditions[{"type": "${type}"}]`)
    const text = `must specify at most one of: ${members.map((member) => `\`${member}\``).join(', ')}`
    errors.push(declared(invalid(path, `{${members.join(', ')}}`, text)))
  }
  return errors
}

function validateChange(object: KubeObject, current: KubeObject, context: StrategyContext): FieldError[] {
  const errors: FieldError[] = []
  const [conditions, before] = [listAt(statusOf(object), 'conditions'), listAt(statusOf(current), 'conditions')]
  const path = 'status.conditions'
  for (const type of ALWAYS_TRUE) {
    const updated = conditions.filter((condition) => condition['type'] === type)
    const stored = before.filter((condition) => condition['type'] === type)
    const refuse = (verb: string): number =>
      errors.push(forbidden(path, `updates may not ${verb} a condition of type "${type}"`))
    if (updated.length < stored.length) refuse('remove')
    else if (context.subresource === 'approval' || !DECISIONS.includes(type)) continue
    else if (updated.length > stored.length) refuse('add')
    else if (!semanticEqual(updated, stored)) refuse('modify')
  }
  const [certificate, old] = [stringAt(statusOf(object), 'certificate'), stringAt(statusOf(current), 'certificate')]
  if (certificate === old) return errors
  const error = certificate === '' ? undefined : issuedError(decodeBase64(certificate))
  if (error !== undefined) errors.unshift(invalid('status.certificate', '<certificate data>', error))
  if (context.subresource !== 'status')
    errors.push(forbidden('status.certificate', 'updates may not set certificate content'))
  else if (old !== '')
    errors.push(forbidden('status.certificate', 'updates may not modify existing certificate content'))
  return errors
}

function signingRequestStatus(request: View): string {
  const types = new Set(
    request
      .at('status', 'conditions')
      .list()
      .map((condition) => condition.at('type').string()),
  )
  let status = types.has('Denied') ? 'Denied' : types.has('Approved') ? 'Approved' : 'Pending'
  if (types.has('Failed')) status += ',Failed'
  return request.at('status', 'certificate').string() === '' ? status : `${status},Issued`
}
