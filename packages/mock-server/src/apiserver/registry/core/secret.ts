import type { KubeObject } from '@freshread/core'
import { invalid, required, setOwn, tooLong, type FieldError } from '@freshread/core/apiserver'
import { sortedByKey } from '../../../lib/go/order.ts'
import { decodeBase64 } from '../../../lib/go/base64.ts'
import { parseGoJson } from '../../../lib/go/json.ts'
import { defaultZero, mapAt, stringAt } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import { declaredImmutable } from '../validation/common.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { keyPairError } from '../../../lib/validation/certificates.ts'
import { checked, isConfigMapKey } from '../../../lib/validation/names.ts'
import { selectable } from '../common.ts'
import { decodedLength, replaceNullWithEmpty, immutableData, MAX_DATA_SIZE } from './config-map.ts'
import type { KindRecord } from '../kind.ts'
import { countedAs } from '../quota.ts'

const ACCOUNT_NAME = 'kubernetes.io/service-account.name'
/** Maps each Docker Secret type to the `data` key that holds its Docker configuration. */
const DOCKER_KEYS: Readonly<Record<string, string>> = {
  'kubernetes.io/dockercfg': '.dockercfg',
  'kubernetes.io/dockerconfigjson': '.dockerconfigjson',
}

/** Secrets (`pkg/registry/core/secret/strategy.go`). */
export const secret: KindRecord = {
  group: '',
  resource: 'secrets',
  quota: countedAs('secrets'),
  defaults: {
    'api.core.v1.Secret': (secret) => defaultZero(secret, 'type', 'Opaque'),
  },
  table: {
    cells: (secret, now) => [
      nameOf(secret),
      secret.at('type').string(),
      secret.at('data').keys().length,
      ageOf(secret, now),
    ],
  },
  setDefaults(object) {
    replaceNullWithEmpty(object, 'data')
    const texts = mapAt(object, 'stringData')
    delete object['stringData']
    if (Object.keys(texts).length === 0) return
    const encoder = new TextEncoder()
    const data = { ...mapAt(object, 'data') }
    for (const key in texts) setOwn(data, key, encoder.encode(texts[key]).toBase64())
    object['data'] = sortedByKey(data)
  },
  validate: validateSecret,
  validateUpdate: (object, current, context) => [
    ...declaredImmutable('type', object['type'], current['type']),
    ...immutableData(object, current, { data: context.givesEmpty('data') }),
    ...validateSecret(object),
  ],
  warnings(object) {
    if (object['type'] !== 'kubernetes.io/tls') return []
    const [certificate, key] = ['tls.crt', 'tls.key'].map((name) => decodeBase64(mapAt(object, 'data')[name] ?? ''))
    const error = keyPairError(certificate!, key!)
    return error === undefined ? [] : [error]
  },
  ...selectable((object) => ({ type: stringAt(object, 'type') }), ['type']),
}

function textOf(base64: string): string {
  return new TextDecoder().decode(decodeBase64(base64))
}

function validateSecret(object: KubeObject): FieldError[] {
  const data = mapAt(object, 'data')
  const errors: FieldError[] = []
  let size = 0
  for (const key in data) {
    errors.push(...checked(`data[${key}]`, key, isConfigMapKey))
    size += decodedLength(data[key]!)
  }
  if (size > MAX_DATA_SIZE) errors.push(tooLong('data', MAX_DATA_SIZE))
  return [...errors, ...validateSecretType(object, data)]
}

/** Validates the keys and annotations that the Secret's type requires. The values of `data` are base64-encoded. */
export function validateSecretType(object: KubeObject, data: Readonly<Record<string, string>>): FieldError[] {
  const missing = (...keys: readonly string[]): FieldError[] =>
    keys.filter((key) => data[key] === undefined).map((key) => required(`data[${key}]`, ''))
  const type = stringAt(object, 'type')
  switch (type) {
    case 'kubernetes.io/service-account-token':
      return annotationsOf(object)[ACCOUNT_NAME] ? [] : [required(`metadata.annotations[${ACCOUNT_NAME}]`, '')]
    case 'kubernetes.io/dockercfg':
    case 'kubernetes.io/dockerconfigjson':
      return validateDockerConfig(DOCKER_KEYS[type]!, data)
    case 'kubernetes.io/basic-auth':
      return data['username'] === undefined && data['password'] === undefined ? missing('username', 'password') : []
    case 'kubernetes.io/ssh-auth':
      return data['ssh-privatekey'] ? [] : [required('data[ssh-privatekey]', '')]
    case 'kubernetes.io/tls':
      return missing('tls.crt', 'tls.key')
    default:
      return []
  }
}

function validateDockerConfig(key: string, data: Readonly<Record<string, string>>): FieldError[] {
  const value = data[key]
  const path = `data[${key}]`
  if (value === undefined) return [required(path, '')]
  const refuse = (text: string): FieldError[] => [invalid(path, '<secret contents redacted>', text)]
  const text = textOf(value)
  let parsed: unknown
  try {
    parsed = parseGoJson(text)
  } catch (error) {
    return refuse((error as Error).message)
  }
  if (parsed === null || (typeof parsed === 'object' && !Array.isArray(parsed))) return []
  const kind = Array.isArray(parsed) ? 'array' : typeof parsed === 'boolean' ? 'bool' : typeof parsed
  return refuse(`json: cannot unmarshal ${kind} into Go value of type map[string]interface {}`)
}
