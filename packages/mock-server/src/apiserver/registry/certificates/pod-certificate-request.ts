import type { KubeObject } from '@freshread/core'
import {
  goJSON,
  invalid,
  notSupported,
  omitValue,
  PrintedValue,
  required,
  tooLong,
  utf8Length,
  type FieldError,
} from '@freshread/core/apiserver'
import { decodeBase64 } from '../../../lib/go/base64.ts'
import { pemBlocks } from '../../../lib/go/pem.ts'
import { parseCertificateRequest, parsePublicKey, type Certificate, type PublicKey } from '../../../lib/go/x509.ts'
import { certificateOf } from '../../../lib/validation/certificates.ts'
import { immutableInternal } from '../validation/common.ts'
import { validateConditions } from '../validation/conditions.ts'
import { maxExpiration, MIN_EXPIRATION, validateSignerName } from '../validation/signer-name.ts'
import { checked, domainPrefixedKey, isDNSSubdomain } from '../../../lib/validation/names.ts'
import { isMain, selectable, specOf, statusOf } from '../common.ts'
import {
  defaultTo,
  isSet,
  listAt,
  mapAt,
  numberAt,
  semanticEqual,
  stringAt,
  type Fields,
} from '../../resources/fields.ts'
import { nameOf } from '../tables/cell-parts.ts'
import type { StrategyContext } from '../../resources/strategy.ts'
import { formatLabels } from '../tables/selectors.ts'
import type { KindRecord } from '../kind.ts'
const STATES = new Set(['Issued', 'Denied', 'Failed'])

const MAX_CHAIN = 10 * 1024
const MAX_STUB = 10 * 1024
const MINUTES = 60_000

const SELECTABLE = ['signerName', 'podName', 'nodeName']

/** PodCertificateRequests (`pkg/apis/certificates/validation`). The mock does not verify cryptographic signatures. */
export const podCertificateRequest: KindRecord = {
  group: 'certificates.k8s.io',
  resource: 'podcertificaterequests',
  statusKeepsMetadata: true,
  allowUnconditionalUpdate: false,
  generation: () => false,
  validate: validateRequest,
  validateUpdate: (object, current, context) =>
    isMain(context)
      ? immutableInternal('spec', 'certificates.PodCertificateRequestSpec', object['spec'], current['spec'])
      : validateStatus(object, current, context),
  defaults: {
    'api.certificates.v1.PodCertificateRequestSpec': (spec) => defaultTo(spec, 'maxExpirationSeconds', 86400),
  },
  ...selectable(
    (object) => Object.fromEntries(SELECTABLE.map((name) => [`spec.${name}`, stringAt(specOf(object), name)])),
    SELECTABLE.map((name) => `spec.${name}`),
  ),
  table: {
    cells: (request) => {
      const types = request
        .at('status', 'conditions')
        .list()
        .map((condition) => condition.at('type').string())
      return [
        nameOf(request),
        request.at('spec', 'podName').string(),
        request.at('spec', 'serviceAccountName').string(),
        request.at('spec', 'nodeName').string(),
        request.at('spec', 'signerName').string(),
        types.findLast((type) => STATES.has(type)) ?? 'Pending',
        formatLabels(request.at('spec', 'unverifiedUserAnnotations')),
      ]
    },
  },
}

function validateRequest(object: KubeObject): FieldError[] {
  const spec = specOf(object)
  const signer = stringAt(spec, 'signerName')
  const errors = validateSignerName('spec.signerName', signer)
  for (const key of Object.keys(mapAt(spec, 'unverifiedUserAnnotations'))) {
    errors.push(...domainPrefixedKey('spec.unverifiedUserAnnotations', key.toLowerCase()))
  }
  for (const [name, uid] of [
    ['podName', 'podUID'],
    ['serviceAccountName', 'serviceAccountUID'],
    ['nodeName', 'nodeUID'],
  ] as const) {
    const id = stringAt(spec, uid)
    errors.push(...checked(`spec.${name}`, stringAt(spec, name), isDNSSubdomain))
    if (id === '') errors.push(invalid(`spec.${uid}`, id, 'must not be empty'))
    if (utf8Length(id) > 128) errors.push(tooLong(`spec.${uid}`, 128))
  }
  const seconds = numberAt(spec, 'maxExpirationSeconds') ?? 0
  const most = maxExpiration(signer)
  if (seconds < MIN_EXPIRATION || seconds > most) {
    errors.push(invalid('spec.maxExpirationSeconds', seconds, `must be in the range [${MIN_EXPIRATION}, ${most}]`))
  }
  const [request, key, proof] = ['stubPKCS10Request', 'pkixPublicKey', 'proofOfPossession'].map((name) =>
    stringAt(spec, name),
  )
  if (request !== '' ? key !== '' || proof !== '' : key === '' || proof === '') {
    const text = 'exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set'
    return [...errors, invalid('spec', omitValue, text)]
  }
  return [...errors, ...(request === '' ? validateKey(key!, proof!) : validateStub(request!))]
}

function validateStub(request: string): FieldError[] {
  const path = 'spec.stubPKCS10Request'
  const bytes = decodeBase64(request)
  if (bytes.length > MAX_STUB) return [tooLong(path, MAX_STUB)]
  try {
    return validateKeyType(path, omitValue, parseCertificateRequest(bytes).publicKey)
  } catch {
    return [invalid(path, omitValue, 'must be a valid PKCS#10 CSR')]
  }
}

function validateKey(key: string, proof: string): FieldError[] {
  const path = 'spec.pkixPublicKey'
  const [bytes, signature] = [decodeBase64(key), decodeBase64(proof)]
  if (bytes.length > MAX_STUB) return [tooLong(path, MAX_STUB)]
  if (signature.length > MAX_STUB) return [tooLong('spec.proofOfPossession', MAX_STUB)]
  const shown = new PrintedValue(goJSON(key))
  try {
    return validateKeyType(path, shown, parsePublicKey(bytes))
  } catch {
    return [invalid(path, shown, 'must be a valid PKIX-serialized public key')]
  }
}

function validateKeyType(path: string, shown: unknown, key: PublicKey | undefined): FieldError[] {
  if (key === undefined) {
    return [invalid(path, shown, 'unknown public key type; supported types are Ed25519, ECDSA, RSA, and ML-DSA')]
  }
  if (key.algorithm !== 'RSA' || key.size === 3072 || key.size === 4096) return []
  return [invalid(path, `${key.size}-bit modulus`, 'RSA keys must have modulus size 3072 or 4096')]
}

function validateStatus(object: KubeObject, current: KubeObject, { clock }: StrategyContext): FieldError[] {
  const status = statusOf(object)
  const path = 'status.conditions'
  const errors: FieldError[] = []
  let known = 0
  for (const [i, condition] of listAt(status, 'conditions').entries()) {
    const [type, value] = [stringAt(condition, 'type'), stringAt(condition, 'status')]
    if (!STATES.has(type)) {
      errors.push(notSupported(`${path}[${i}].type`, type, [...STATES]))
      continue
    }
    if (++known > 1) errors.push(invalid(`${path}[${i}].type`, type, ONE_STATE))
    if (value !== 'True') errors.push(notSupported(`${path}[${i}].status`, value, ['True']))
  }
  errors.push(...validateConditions(path, status))
  if (errors.length > 0) return errors
  if (stateOf(current) !== '') {
    const text = 'immutable after PodCertificateRequest is issued, denied, or failed'
    return semanticEqual(status, current['status']) ? [] : [invalid('status', omitValue, text)]
  }
  const state = stateOf(object)
  const others = Object.keys(status).filter((name) => name !== 'conditions' && isSet(status, name))
  if (state === 'Denied' || state === 'Failed') {
    const text = 'non-condition status fields must be empty when denying or failing the PodCertificateRequest'
    return others.length === 0 ? [] : [invalid('status', omitValue, text)]
  }
  if (state === 'Issued') return validateIssued(status, specOf(current), clock.now())
  const text = 'status is immutable unless transitioning to "Issued", "Denied", or "Failed"'
  return semanticEqual(status, current['status']) ? [] : [invalid('status', omitValue, text)]
}

const ONE_STATE = 'There may be at most one condition with type "Issued", "Denied", or "Failed"'

/**
 * Validates the issued certificate chain and the timestamps in the status.
 *
 * @param now the current time, in milliseconds since the epoch
 */
function validateIssued(status: Fields, spec: Fields, now: number): FieldError[] {
  const path = 'status.certificateChain'
  const chain = stringAt(status, 'certificateChain')
  if (utf8Length(chain) > MAX_CHAIN) return [tooLong(path, MAX_CHAIN)]
  const [first, ...others] = pemBlocks(new TextEncoder().encode(chain))
  const refuse = (text: string): FieldError[] => [invalid(path, chain, text)]
  if (first === undefined) return refuse('issued certificate chain must contain at least one certificate')
  if (first.type !== 'CERTIFICATE') {
    return refuse('issued certificate chain must consist entirely of CERTIFICATE PEM blocks')
  }
  const leaf = certificateOf(first.bytes)
  if (leaf === undefined) return refuse('leaf certificate does not parse as valid X.509')
  const request = stringAt(spec, 'stubPKCS10Request')
  const wanted =
    request === ''
      ? parsePublicKey(decodeBase64(stringAt(spec, 'pkixPublicKey')))
      : parseCertificateRequest(decodeBase64(request)).publicKey
  if (wanted?.value !== leaf.publicKey?.value) {
    return refuse('leaf certificate was not issued to the requested public key')
  }
  const errors = validateTimes(status, spec, leaf, now)
  if (errors.length > 0) return errors
  for (const { type, bytes } of others) {
    if (type !== 'CERTIFICATE') {
      // The misspelling "CERTFICATE" matches upstream's message.
      return refuse('issued certificate chain must consist entirely of CERTFICATE PEM blocks')
    }
    if (certificateOf(bytes) === undefined) return refuse('intermediate certificate does not parse as valid X.509')
  }
  return []
}

function validateTimes(status: Fields, spec: Fields, leaf: Certificate, now: number): FieldError[] {
  const consistent = 'must be present and consistent with the issued certificate'
  const missing = Object.entries({
    notBefore: consistent,
    notAfter: consistent,
    beginRefreshAt: 'must be present and in the range [notbefore+10min, notafter-10min]',
  }).flatMap(([name, text]) => (isSet(status, name) ? [] : [required(`status.${name}`, text)]))
  if (missing.length > 0) return missing
  const at = (name: string): number => Date.parse(stringAt(status, name))
  const refuse = (name: string, text: string): FieldError[] => [invalid(`status.${name}`, stringAt(status, name), text)]
  if (at('notBefore') !== leaf.notBefore) {
    return refuse('notBefore', 'must be set to the NotBefore time encoded in the leaf certificate')
  }
  if (Math.abs(leaf.notBefore - now) > 5 * MINUTES) {
    return refuse('notBefore', "must be set to within 5 minutes of kube-apiserver's current time")
  }
  if (at('notAfter') !== leaf.notAfter) {
    return refuse('notAfter', 'must be set to the NotAfter time encoded in the leaf certificate')
  }
  const lifetime = (leaf.notAfter - leaf.notBefore) / 1000
  const most = numberAt(spec, 'maxExpirationSeconds') ?? 0
  const path = 'status.certificateChain'
  // Upstream's errors print the lifetime as a Go duration, in nanoseconds, so multiply the seconds by 1e9.
  if (lifetime < 3600) return [invalid(path, lifetime * 1e9, 'leaf certificate lifetime must be >= 1 hour')]
  if (lifetime > most) {
    const text = `leaf certificate lifetime must be <= spec.maxExpirationSeconds (${most})`
    return [invalid(path, lifetime * 1e9, text)]
  }
  if (at('beginRefreshAt') < leaf.notBefore + 10 * MINUTES) {
    return refuse('beginRefreshAt', 'must be at least 10 minutes after status.notBefore')
  }
  if (at('beginRefreshAt') > leaf.notAfter - 10 * MINUTES) {
    return refuse('beginRefreshAt', 'must be at least 10 minutes before status.notAfter')
  }
  return []
}

function stateOf(request: KubeObject): string {
  const state = listAt(statusOf(request), 'conditions').find(({ type }) => STATES.has(String(type)))
  return stringAt(state, 'type')
}
