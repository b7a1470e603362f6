import { goQuote } from '@freshread/core/apiserver'
import {
  fieldsAt,
  int64At,
  isSet,
  listAt,
  mapAt,
  numberAt,
  semanticEqual,
  stringAt,
  type Fields,
  stringsAt,
} from '../../resources/fields.ts'
import { Quantity } from '../../../lib/go/quantity.ts'
import { annotationsOf } from '../../metadata/labels.ts'
import { ipWarnings } from '../../../lib/validation/ip.ts'
import { isDNSLabel } from '../../../lib/validation/names.ts'
import {
  namedLabelWarnings,
  nodeLabelWarnings,
  selectorTermsWarnings,
  selectorTermWarnings,
} from './node-label-warnings.ts'
import { claimWarnings } from './persistent-volume-claim.ts'
import { pathWarnings } from './volume-paths.ts'
import { APP_ARMOR_ANNOTATION, CONTAINER_SECCOMP_ANNOTATION, SECCOMP_ANNOTATION } from './pod-annotations.ts'
import { containersOf } from './pod-containers.ts'
import { annotatedAppArmor } from './security-context.ts'

const DEPRECATED_ANNOTATIONS: readonly (readonly [key: string, text: string])[] = Object.entries({
  'scheduler.alpha.kubernetes.io/critical-pod': 'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
})
const DEPRECATED_VOLUMES: readonly (readonly [source: string, shown: string, text: string])[] = [
  ['photonPersistentDisk', 'photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['gitRepo', 'gitRepo', 'deprecated in v1.11, and disabled by default in v1.33+'],
  ['scaleIO', 'scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['flocker', 'flocker', 'deprecated in v1.22, non-functional in v1.25+'],
  ['storageos', 'storageOS', 'deprecated in v1.22, non-functional in v1.25+'],
  ['quobyte', 'quobyte', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['cephfs', 'cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['rbd', 'rbd', 'deprecated in v1.28, non-functional in v1.31+'],
]

/** Resources that are counted in bytes. */
const BYTES = ['memory', 'ephemeral-storage']

/** Warns if a name that is used in hostnames is not a DNS label. */
export function hostNameWarning(name: string, usedIn: string): string[] {
  const texts = isDNSLabel(name)
  if (texts.length === 0) return []
  const end = `which can result in surprising behavior; a DNS label is recommended: [${texts.join(' ')}]`
  return [`metadata.name: this is used in ${usedIn}, ${end}`]
}

/** Returns the warnings for a pod, or for the pod template at `path` (`pkg/api/pod/warnings.go`). */
export function podWarnings(pod: Fields, path = ''): string[] {
  const at = (name: string): string => (path === '' ? name : `${path}.${name}`)
  const spec = fieldsAt(pod, 'spec') ?? {}
  const annotations = annotationsOf(pod)
  const affinity = fieldsAt(spec, 'affinity')
  const warnings: string[] = []
  for (const label of Object.keys(mapAt(spec, 'nodeSelector')))
    warnings.push(...nodeLabelWarnings(`${at('spec.nodeSelector')}[${label}]`, label))
  if (affinity !== undefined)
    warnings.push(...nodeAffinityWarnings(fieldsAt(affinity, 'nodeAffinity'), at('spec.affinity.nodeAffinity')))
  listAt(spec, 'topologySpreadConstraints').forEach((constraint, i) => {
    const here = `${at('spec.topologySpreadConstraints')}[${i}]`
    warnings.push(...namedLabelWarnings(`${here}.topologyKey`, stringAt(constraint, 'topologyKey')))
    if (!isSet(constraint, 'labelSelector')) warnings.push(`${here}.labelSelector: ${NO_SELECTOR}`)
  })
  for (const [key, text] of DEPRECATED_ANNOTATIONS) {
    if (annotations[key] !== undefined) warnings.push(`${at('metadata.annotations')}[${key}]: ${text}`)
  }
  listAt(spec, 'volumes').forEach((volume, i) => {
    for (const [source, shown, text] of DEPRECATED_VOLUMES) {
      if (isSet(volume, source)) warnings.push(`${at('spec.volumes')}[${i}].${shown}: ${text}`)
    }
    const template = fieldsAt(fieldsAt(volume, 'ephemeral'), 'volumeClaimTemplate')
    const here = `${at('spec.volumes')}[${i}].ephemeral.volumeClaimTemplate.spec`
    warnings.push(...claimWarnings(here, fieldsAt(template, 'spec') ?? {}))
  })
  for (const volume of listAt(spec, 'volumes')) warnings.push(...pathWarnings(volume))
  warnings.push(...repeated(listAt(spec, 'hostAliases'), 'ip', at('spec.hostAliases'), 'ip'))
  warnings.push(...repeated(listAt(spec, 'imagePullSecrets'), 'name', at('spec.imagePullSecrets'), 'name'))
  listAt(spec, 'imagePullSecrets').forEach((secret, i) => {
    if (stringAt(secret, 'name') === '')
      warnings.push(`${at('spec.imagePullSecrets')}[${i}].name: invalid empty name ""`)
  })
  for (const name of BYTES) warnings.push(...fractionWarnings(mapAt(spec, 'overhead'), name, at('spec.overhead')))
  const annotated = (key: string, profile: string): string[] => {
    const since = profile === 'seccompProfile' ? 'non-functional in v1.27+' : 'deprecated since v1.30'
    return [`${at('metadata.annotations')}[${key}]: ${since}; use the "${profile}" field instead`]
  }
  const ofPod = fieldsAt(spec, 'securityContext')
  if (!isSet(ofPod, 'seccompProfile') && annotations[SECCOMP_ANNOTATION] !== undefined)
    warnings.push(...annotated(SECCOMP_ANNOTATION, 'seccompProfile'))
  const containers = containersOf(at('spec'), spec)
  for (const { container, at: here } of containers) {
    const context = fieldsAt(container, 'securityContext')
    const seccomp = CONTAINER_SECCOMP_ANNOTATION + stringAt(container, 'name')
    if (!isSet(context, 'seccompProfile') && annotations[seccomp] !== undefined)
      warnings.push(...annotated(seccomp, 'seccompProfile'))
    const key = APP_ARMOR_ANNOTATION + stringAt(container, 'name')
    const appArmor = annotations[key]
    // Warn about a deprecated AppArmor annotation only in a pod template, where `path` is not empty. For a pod,
    // `syncAppArmor` emits this warning when it copies the annotation to `appArmorProfile`.
    if (path !== '' && !isSet(context, 'appArmorProfile') && appArmor !== undefined) {
      const profile = fieldsAt(ofPod, 'appArmorProfile')
      if (profile === undefined || !semanticEqual(profile, annotatedAppArmor(appArmor)))
        warnings.push(...annotated(key, 'appArmorProfile'))
    }
    warnings.push(...containerWarnings(container, here))
  }
  warnings.push(...portWarnings(containers))
  const grace = int64At(spec, 'terminationGracePeriodSeconds')
  if (grace !== undefined && grace < 0) {
    warnings.push(
      `${at('spec.terminationGracePeriodSeconds')}: must be >= 0; negative values are invalid and will be treated as 1`,
    )
  }
  if (affinity !== undefined) warnings.push(...affinityWarnings(affinity, at('spec.affinity')))
  stringsAt(fieldsAt(spec, 'dnsConfig'), 'nameservers').forEach((address, i) =>
    warnings.push(...ipWarnings(`${at('spec.dnsConfig.nameservers')}[${i}]`, address)),
  )
  listAt(spec, 'hostAliases').forEach((alias, i) =>
    warnings.push(...ipWarnings(`${at('spec.hostAliases')}[${i}].ip`, stringAt(alias, 'ip'))),
  )
  return warnings
}

const NO_SELECTOR = 'a null labelSelector results in matching no pod'

function nodeAffinityWarnings(affinity: Fields | undefined, path: string): string[] {
  const required = 'requiredDuringSchedulingIgnoredDuringExecution'
  const preferred = 'preferredDuringSchedulingIgnoredDuringExecution'
  return [
    ...selectorTermsWarnings(`${path}.${required}`, fieldsAt(affinity, required)),
    ...listAt(affinity, preferred).flatMap((term, i) =>
      selectorTermWarnings(`${path}.${preferred}[${i}].preference`, fieldsAt(term, 'preference'), true),
    ),
  ]
}

function repeated(items: readonly Fields[], field: string, path: string, what: string): string[] {
  if (items.length < 2) return []
  const seen = new Set<string>()
  return items.flatMap((item, i) => {
    const value = stringAt(item, field)
    if (!seen.has(value)) {
      seen.add(value)
      return []
    }
    return [`${path}[${i}].${field}: duplicate ${what} ${goQuote(value)}`]
  })
}

function fractionWarnings(amounts: Readonly<Record<string, string>>, name: string, path: string): string[] {
  const text = amounts[name]
  if (text === undefined || Quantity.parse(text).isInteger) return []
  return [`${path}[${name}]: fractional byte value ${goQuote(text)} is invalid, must be an integer`]
}

function containerWarnings(container: Fields, path: string): string[] {
  const warnings: string[] = []
  const resources = fieldsAt(container, 'resources')
  for (const name of BYTES) {
    for (const list of ['limits', 'requests'])
      warnings.push(...fractionWarnings(mapAt(resources, list), name, `${path}.resources.${list}`))
  }
  const seen = new Set<string>()
  listAt(container, 'env').forEach((variable, i) => {
    const name = stringAt(variable, 'name')
    if (seen.has(name) && hidesEarlier(variable, name)) {
      warnings.push(
        `${path}.env[${i}]: hides previous definition of ${goQuote(name)}, which may be dropped when using apply`,
      )
    }
    seen.add(name)
  })
  return warnings
}

/** Whether an environment variable replaces an earlier one of the same name, rather than extending it with `$(NAME)`. */
function hidesEarlier(variable: Fields, name: string): boolean {
  const reference = `$(${name})`
  const value = stringAt(variable, 'value')
  return isSet(variable, 'valueFrom') || value === reference || !value.includes(reference)
}

/**
 * `portWarnings` stops comparing ports once it has this many warnings. Each pair of identical ports causes a warning, so
 * the count would otherwise grow quadratically. Clients do not notice this limit, because a response's warnings are
 * truncated before they reach it.
 */
const MAX_WARNINGS = 1000

function portWarnings(containers: readonly { readonly container: Fields; readonly at: string }[]): string[] {
  if (!containers.some(({ container }) => listAt(container, 'ports').length > 0)) return []
  const warnings: string[] = []
  const known = new Map<string, { at: string; port: Fields }[]>()
  const names = new Map<string, string>()
  const nameWarnings: string[] = []
  for (const { container, at: here } of containers) {
    for (const [i, port] of listAt(container, 'ports').entries()) {
      const at = `${here}.ports[${i}]`
      const [number, protocol] = [numberAt(port, 'containerPort') ?? 0, stringAt(port, 'protocol')]
      const [name, hostIP] = [stringAt(port, 'name'), stringAt(port, 'hostIP')]
      if (hostIP !== '' && (numberAt(port, 'hostPort') ?? 0) === 0) {
        const shown = `{Name:${name} HostPort:0 ContainerPort:${number} Protocol:${protocol} HostIP:${hostIP}}`
        warnings.push(`${at}: hostIP set without hostPort: ${shown}`)
      }
      const key = `${number}/${protocol}`
      const others = known.get(key) ?? []
      for (const other of warnings.length < MAX_WARNINGS ? others : []) {
        const text = overlap(port, other.port)
        if (text !== undefined) warnings.push(`${at}: ${text} port definition with ${other.at}`)
      }
      others.push({ at, port })
      known.set(key, others)
      if (name === '') continue
      const first = names.get(name)
      if (first === undefined) names.set(name, at)
      else {
        const end = `services and probes that select ports by name will use ${first}`
        nameWarnings.push(`${at}: duplicate port name ${goQuote(name)} with ${first}, ${end}`)
      }
    }
  }
  return [...warnings, ...nameWarnings]
}

function overlap(a: Fields, b: Fields): string | undefined {
  const [hostA, hostB] = [numberAt(a, 'hostPort') ?? 0, numberAt(b, 'hostPort') ?? 0]
  const [ipA, ipB] = [stringAt(a, 'hostIP'), stringAt(b, 'hostIP')]
  if (ipA === ipB && hostA === hostB) return 'duplicate'
  if (hostA === 0 || hostB === 0) return 'overlapping'
  return hostA === hostB && (ipA === '') !== (ipB === '') ? 'dangerously ambiguous' : undefined
}

function affinityWarnings(affinity: Fields | undefined, path: string): string[] {
  const warnings: string[] = []
  for (const kind of ['podAffinity', 'podAntiAffinity']) {
    const terms = fieldsAt(affinity, kind)
    const required = 'requiredDuringSchedulingIgnoredDuringExecution'
    const preferred = 'preferredDuringSchedulingIgnoredDuringExecution'
    listAt(terms, required).forEach((term, i) => {
      if (!isSet(term, 'labelSelector'))
        warnings.push(`${path}.${kind}.${required}[${i}].labelSelector: ${NO_SELECTOR}`)
    })
    listAt(terms, preferred).forEach((term, i) => {
      if (isSet(fieldsAt(term, 'podAffinityTerm'), 'labelSelector')) return
      warnings.push(`${path}.${kind}.${preferred}[${i}].podAffinityTerm.labelSelector: ${NO_SELECTOR}`)
    })
  }
  return warnings
}
