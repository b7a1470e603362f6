import { forbidden, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { fieldsAt, int64At, isSet, listAt, numberAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import { moreThanOne, nonNegative, portNumberOrName } from './common.ts'
import { isHTTPHeaderName } from '../../../lib/validation/names.ts'

const HANDLERS = ['exec', 'httpGet', 'tcpSocket', 'grpc', 'sleep'] as const
const SCHEMES = ['HTTP', 'HTTPS']
const PROTOCOLS = ['HTTP1', 'HTTP2']
const GRPC_MODES = ['Plaintext', 'TLS']
const LINUX_SIGNALS = [
  ...`ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT SEGV STKFLT STOP SYS TERM TRAP TSTP
    TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ RTMIN RTMAX`.split(/\s+/),
  ...Array.from({ length: 15 }, (_, i) => `RTMIN+${i + 1}`),
  ...Array.from({ length: 14 }, (_, i) => `RTMAX-${i + 1}`),
].map((name) => `SIG${name}`)
const STOP_SIGNALS: ReadonlyMap<string, readonly string[]> = new Map([
  ['linux', LINUX_SIGNALS.toSorted()],
  ['windows', ['SIGKILL', 'SIGTERM']],
])

/** Validates a container's liveness, readiness and startup probes. */
export function validateProbes(
  path: string,
  container: Fields,
  gracePeriod: number | bigint | undefined,
): FieldError[] {
  const errors: FieldError[] = []
  for (const name of ['livenessProbe', 'readinessProbe', 'startupProbe']) {
    const probe = fieldsAt(container, name)
    if (probe !== undefined) errors.push(...validateProbe(`${path}.${name}`, probe, name, gracePeriod))
  }
  return errors
}

function validateProbe(
  path: string,
  probe: Fields,
  kind: string,
  gracePeriod: number | bigint | undefined,
): FieldError[] {
  const errors = validateHandler(path, probe, gracePeriod)
  for (const name of [
    'initialDelaySeconds',
    'timeoutSeconds',
    'periodSeconds',
    'successThreshold',
    'failureThreshold',
  ]) {
    errors.push(...nonNegative(`${path}.${name}`, numberAt(probe, name)))
  }
  const grace = int64At(probe, 'terminationGracePeriodSeconds')
  const gracePath = `${path}.terminationGracePeriodSeconds`
  if (grace !== undefined && grace <= 0) errors.push(invalid(gracePath, grace, 'must be greater than 0'))
  const successes = numberAt(probe, 'successThreshold') ?? 0
  if (kind !== 'readinessProbe') {
    if (successes !== 1) errors.push(invalid(`${path}.successThreshold`, successes, 'must be 1'))
  } else if (grace !== undefined) errors.push(invalid(gracePath, grace, 'must not be set for readinessProbes'))
  return errors
}

/** Validates a container's `postStart` and `preStop` hooks and its `stopSignal`. */
export function validateLifecycle(
  path: string,
  lifecycle: Fields,
  gracePeriod: number | bigint | undefined,
  os: string | undefined,
): FieldError[] {
  const errors: FieldError[] = []
  for (const name of ['postStart', 'preStop']) {
    const handler = fieldsAt(lifecycle, name)
    if (handler !== undefined) errors.push(...validateHandler(`${path}.${name}`, handler, gracePeriod))
  }
  if (!isSet(lifecycle, 'stopSignal')) return errors
  const [at, signal] = [`${path}.stopSignal`, stringAt(lifecycle, 'stopSignal')]
  if (os === undefined) return [...errors, forbidden(at, 'may not be set for containers with empty `spec.os.name`')]
  const signals = STOP_SIGNALS.get(os)
  return signals === undefined || signals.includes(signal) ? errors : [...errors, notSupported(at, signal, signals)]
}

function validateHandler(path: string, owner: Fields, gracePeriod: number | bigint | undefined): FieldError[] {
  const handlers = HANDLERS.filter((name) => isSet(owner, name))
  if (handlers.length === 0) return [required(path, 'must specify a handler type')]
  const [first, ...rest] = handlers as [(typeof HANDLERS)[number]]
  const errors = rest.map((name) => moreThanOne(`${path}.${name}`, 'handler type'))
  return [...validateAction(`${path}.${first}`, first, fieldsAt(owner, first)!, gracePeriod), ...errors]
}

function validateAction(
  path: string,
  kind: (typeof HANDLERS)[number],
  action: Fields,
  gracePeriod: number | bigint | undefined,
): FieldError[] {
  switch (kind) {
    case 'exec':
      return stringsAt(action, 'command').length === 0 ? [required(`${path}.command`, '')] : []
    case 'tcpSocket':
      return portNumberOrName(`${path}.port`, action['port'])
    case 'grpc': {
      const errors = portNumberOrName(`${path}.port`, action['port'])
      const mode = stringAt(action, 'mode')
      if (!isSet(action, 'mode') || GRPC_MODES.includes(mode)) return errors
      return [...errors, notSupported(`${path}.mode`, mode, GRPC_MODES)]
    }
    case 'sleep': {
      const seconds = int64At(action, 'seconds') ?? 0
      if (gracePeriod === undefined || (seconds >= 0 && seconds <= gracePeriod)) return []
      const text = `must be non-negative and less than terminationGracePeriodSeconds (${gracePeriod})`
      return [invalid(path, seconds, text)]
    }
    case 'httpGet': {
      const errors = stringAt(action, 'path') === '' ? [required(`${path}.path`, '')] : []
      errors.push(...portNumberOrName(`${path}.port`, action['port']))
      const scheme = stringAt(action, 'scheme')
      if (!SCHEMES.includes(scheme)) errors.push(notSupported(`${path}.scheme`, scheme, SCHEMES))
      for (const header of listAt(action, 'httpHeaders')) {
        const name = stringAt(header, 'name')
        errors.push(...isHTTPHeaderName(name).map((text) => invalid(`${path}.httpHeaders`, name, text)))
      }
      return [...errors, ...validateProtocol(path, action)]
    }
  }
}

function validateProtocol(path: string, action: Fields): FieldError[] {
  const [protocol, host] = [stringAt(action, 'protocol'), stringAt(action, 'host')]
  if (!isSet(action, 'protocol') || protocol === 'HTTP1') return []
  if (protocol !== 'HTTP2') return [notSupported(`${path}.protocol`, protocol, PROTOCOLS)]
  if (action['scheme'] !== 'HTTP') return [invalid(`${path}.protocol`, protocol, 'is only supported with HTTP (H2C)')]
  return host === '' ? [] : [invalid(`${path}.host`, host, 'must be empty when `protocol` is "HTTP2"')]
}
