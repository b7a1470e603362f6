import { compareUtf8, goQuote } from '@freshread/core/apiserver'
import {
  fieldsAt,
  isSet,
  isTrueAt,
  listAt,
  mapAt,
  numberAt,
  stringAt,
  stringsAt,
  type Fields,
} from '../../resources/fields.ts'

/*
 * The Pod Security Standards (`pod-security-admission: policy`). Each check has the Kubernetes minor version that
 * introduced it. If a check's rules changed later, its function chooses the rules by its `minor` argument.
 */

/** The parts of a pod or pod template that the checks read. */
export interface CheckedPod {
  readonly annotations: Readonly<Record<string, string>>
  readonly spec: Fields
}

/** The result of a failed check. */
export interface Violation {
  readonly reason: string
  readonly detail: string
}

interface Check {
  readonly id: string
  /** The minor version of Kubernetes that introduced the check. */
  readonly since: number
  /** The ID of the baseline check that this restricted check replaces. */
  readonly replaces?: string
  readonly run: (pod: CheckedPod, minor: number) => Violation | undefined
}

export type Level = 'privileged' | 'baseline' | 'restricted'

/** The latest minor version of Kubernetes in which a check changed. */
const NEWEST_MINOR = 37

/**
 * Checks a pod against a Pod Security level, and returns all violations. `version` is the Kubernetes minor version whose
 * rules apply.
 */
export function violations(pod: CheckedPod, level: Level, version: number): readonly Violation[] {
  if (level === 'privileged') return []
  const minor = Math.min(version, NEWEST_MINOR)
  const present = (check: Check): boolean => check.since <= minor
  const own = level === 'restricted' ? restricted.filter(present) : []
  const replaced = new Set(own.map(({ replaces }) => replaces))
  const checks = [...baseline.filter((check) => present(check) && !replaced.has(check.id)), ...own]
  return checks.flatMap((check) => check.run(pod, minor) ?? [])
}

const plural = (word: string, count: number): string => (count === 1 ? word : `${word}s`)
const quoted = (texts: readonly string[]): string => texts.map((text) => `"${text}"`).join(', ')
const sorted = (texts: Iterable<string>): string[] => [...new Set(texts)].sort(compareUtf8)

function containersOf(spec: Fields): readonly Fields[] {
  return ['initContainers', 'containers', 'ephemeralContainers'].flatMap((name) => listAt(spec, name))
}

const contextOf = (of: Fields): Fields | undefined => fieldsAt(of, 'securityContext')

/** Formats container names for a message: `containers "a", "b"`. */
function named(containers: readonly Fields[]): string {
  const names = containers.map((container) => stringAt(container, 'name'))
  return `${plural('container', names.length)} ${quoted(names)}`
}

/**
 * Tests the pod spec and each container with `isWrong`, and lists the offenders for a message, as in
 * `pod and container "a"`. Returns `undefined` if there are none.
 */
function setters(spec: Fields, isWrong: (of: Fields) => boolean): string | undefined {
  const wrong = containersOf(spec).filter(isWrong)
  const who = [...(isWrong(spec) ? ['pod'] : []), ...(wrong.length > 0 ? [named(wrong)] : [])]
  return who.length === 0 ? undefined : who.join(' and ')
}

const isWindows = (spec: Fields, minor: number): boolean =>
  minor >= 25 && stringAt(fieldsAt(spec, 'os'), 'name') === 'windows'
/** Whether the pod has its own user namespace, in which root has no privileges on the host. */
const hasOwnUsers = (spec: Fields, minor: number): boolean => minor >= 35 && spec['hostUsers'] === false

const typeAt = (of: Fields, profile: string): string | undefined => {
  const found = fieldsAt(contextOf(of), profile)
  return found && stringAt(found, 'type')
}
const isOwnProfile = (type: string | undefined): boolean =>
  type !== undefined && type !== 'RuntimeDefault' && type !== 'Localhost'

/** Returns the forbidden profile types that the pod or its containers set. */
function wrongProfiles(spec: Fields, profile: string): string[] {
  return sorted(
    [spec, ...containersOf(spec)]
      .map((of) => typeAt(of, profile) ?? '')
      .filter((type) => isOwnProfile(type || undefined)),
  )
}

const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/'

function appArmorProfile({ annotations, spec }: CheckedPod): Violation | undefined {
  const who = setters(spec, (of) => isOwnProfile(typeAt(of, 'appArmorProfile')))
  const wrong = Object.entries(annotations)
    .filter(([key, value]) => key.startsWith(APP_ARMOR) && !/^$|^runtime\/default$|^localhost\//.test(value))
    .map(([key, value]) => `${key}=${goQuote(value)}`)
  const values = [...wrongProfiles(spec, 'appArmorProfile'), ...sorted(wrong)]
  const all = [...(who === undefined ? [] : [who]), ...(wrong.length > 0 ? [plural('annotation', wrong.length)] : [])]
  if (all.length === 0) return undefined
  const detail = `${all.join(' and ')} must not set AppArmor profile type to ${quoted(values)}`
  return { reason: plural('forbidden AppArmor profile', values.length), detail }
}

const DEFAULT_CAPABILITIES = new Set([
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
])

/** Returns an error message if containers add capabilities that are not in `allowed`. */
function addedCapabilities(spec: Fields, allowed: ReadonlySet<string>): string | undefined {
  const added = (container: Fields): string[] =>
    stringsAt(fieldsAt(contextOf(container), 'capabilities'), 'add').filter((name) => !allowed.has(name))
  const bad = containersOf(spec).filter((container) => added(container).length > 0)
  if (bad.length === 0) return undefined
  return `${named(bad)} must not include ${quoted(sorted(bad.flatMap(added)))} in securityContext.capabilities.add`
}

function baselineCapabilities({ spec }: CheckedPod): Violation | undefined {
  const detail = addedCapabilities(spec, DEFAULT_CAPABILITIES)
  return detail === undefined ? undefined : { reason: 'non-default capabilities', detail }
}

function restrictedCapabilities({ spec }: CheckedPod, minor: number): Violation | undefined {
  if (isWindows(spec, minor)) return undefined
  const keeping = containersOf(spec).filter(
    (container) => !stringsAt(fieldsAt(contextOf(container), 'capabilities'), 'drop').includes('ALL'),
  )
  const added = addedCapabilities(spec, new Set(['NET_BIND_SERVICE']))
  const details = [
    ...(keeping.length > 0 ? [`${named(keeping)} must set securityContext.capabilities.drop=["ALL"]`] : []),
    ...(added === undefined ? [] : [added]),
  ]
  return details.length === 0 ? undefined : { reason: 'unrestricted capabilities', detail: details.join('; ') }
}

function hostNamespaces({ spec }: CheckedPod): Violation | undefined {
  const used = ['hostNetwork', 'hostPID', 'hostIPC']
    .filter((name) => isTrueAt(spec, name))
    .map((name) => `${name}=true`)
  const inHostCgroup = containersOf(spec).filter((container) => isTrueAt(container, 'hostCgroupNamespace'))
  if (inHostCgroup.length > 0) used.push(`${named(inHostCgroup)} must not set hostCgroupNamespace=true`)
  return used.length === 0 ? undefined : { reason: 'host namespaces', detail: used.join(', ') }
}

function cgroupOptions({ spec }: CheckedPod): Violation | undefined {
  const modeOf = (container: Fields): string =>
    (fieldsAt(contextOf(container), 'cgroupOptions')?.['mountMode'] as string | undefined) ?? 'ReadOnly'
  const bad = containersOf(spec).filter((container) => modeOf(container) !== 'ReadOnly')
  if (bad.length === 0) return undefined
  const detail = `${named(bad)} must not set securityContext.cgroupOptions.mountMode to ${quoted(sorted(bad.map(modeOf)))}`
  return { reason: 'cgroupOptions', detail }
}

function volumesText(volumes: readonly Fields[]): string {
  return `${plural('volume', volumes.length)} ${quoted(volumes.map((volume) => stringAt(volume, 'name')))}`
}

function hostPathVolumes({ spec }: CheckedPod): Violation | undefined {
  const bad = listAt(spec, 'volumes').filter((volume) => isSet(volume, 'hostPath'))
  return bad.length === 0 ? undefined : { reason: 'hostPath volumes', detail: volumesText(bad) }
}

const uses = (count: number): string => (count === 1 ? 'uses' : 'use')

function hostPorts({ spec }: CheckedPod): Violation | undefined {
  const portsOf = (container: Fields): string[] =>
    listAt(container, 'ports').flatMap((port) => (numberAt(port, 'hostPort') ? [String(port['hostPort'])] : []))
  const bad = containersOf(spec).filter((container) => portsOf(container).length > 0)
  if (bad.length === 0) return undefined
  const ports = sorted(bad.flatMap(portsOf))
  const detail = `${named(bad)} ${uses(bad.length)} ${plural('hostPort', ports.length)} ${ports.join(', ')}`
  return { reason: 'hostPort', detail }
}

function hostProbes({ spec }: CheckedPod): Violation | undefined {
  const hostsOf = (container: Fields): string[] => {
    const lifecycle = fieldsAt(container, 'lifecycle')
    const probes = ['livenessProbe', 'readinessProbe', 'startupProbe'].map((name) => fieldsAt(container, name))
    const handlers = [...probes, fieldsAt(lifecycle, 'postStart'), fieldsAt(lifecycle, 'preStop')]
    return handlers
      .flatMap((handler) => ['httpGet', 'tcpSocket'].map((name) => stringAt(fieldsAt(handler, name), 'host')))
      .filter((host) => host !== '')
  }
  const bad = containersOf(spec).filter((container) => hostsOf(container).length > 0)
  if (bad.length === 0) return undefined
  const names = sorted(bad.map((container) => stringAt(container, 'name')))
  const hosts = sorted(bad.flatMap(hostsOf))
  const who = `${plural('container', names.length)} ${quoted(names)} ${uses(names.length)}`
  const detail = `${who} ${plural('probe or lifecycle host', hosts.length)} ${quoted(hosts)}`
  return { reason: 'probe or lifecycle host', detail }
}

function privileged({ spec }: CheckedPod): Violation | undefined {
  const bad = containersOf(spec).filter((container) => isTrueAt(contextOf(container), 'privileged'))
  if (bad.length === 0) return undefined
  return { reason: 'privileged', detail: `${named(bad)} must not set securityContext.privileged=true` }
}

function anyProcMount({ spec }: CheckedPod): Violation | undefined {
  const mountOf = (container: Fields): string => stringAt(contextOf(container), 'procMount')
  const bad = containersOf(spec).filter((container) => !['', 'Default'].includes(mountOf(container)))
  if (bad.length === 0) return undefined
  const types = quoted(sorted(bad.map(mountOf)))
  return { reason: 'procMount', detail: `${named(bad)} must not set securityContext.procMount to ${types}` }
}

function procMount(pod: CheckedPod, minor: number): Violation | undefined {
  return hasOwnUsers(pod.spec, minor) ? undefined : anyProcMount(pod)
}

function seLinuxOptions({ spec }: CheckedPod, minor: number): Violation | undefined {
  const types = [
    '',
    'container_t',
    'container_init_t',
    'container_kvm_t',
    ...(minor >= 31 ? ['container_engine_t'] : []),
  ]
  const optionsOf = (of: Fields): Fields | undefined => fieldsAt(contextOf(of), 'seLinuxOptions')
  const typeOf = (of: Fields): string => stringAt(optionsOf(of), 'type')
  const sets = (of: Fields, name: string): boolean => stringAt(optionsOf(of), name) !== ''
  const who = setters(spec, (of) => !types.includes(typeOf(of)) || sets(of, 'user') || sets(of, 'role'))
  if (who === undefined) return undefined
  const all = [spec, ...containersOf(spec)]
  const wrong = sorted(all.map(typeOf).filter((type) => !types.includes(type)))
  const what = [
    ...(wrong.length > 0 ? [`${plural('type', wrong.length)} ${quoted(wrong)}`] : []),
    ...['user', 'role'].filter((name) => all.some((of) => sets(of, name))).map((name) => `${name} may not be set`),
  ]
  const detail = `${who} set forbidden securityContext.seLinuxOptions: ${what.join('; ')}`
  return { reason: 'seLinuxOptions', detail }
}

const SECCOMP = 'seccomp.security.alpha.kubernetes.io/'

/** Checks the annotations that set seccomp profiles before Kubernetes 1.19. */
function seccompAnnotations({ annotations, spec }: CheckedPod): Violation | undefined {
  const ofContainers = containersOf(spec).map((container) => `container.${SECCOMP}${stringAt(container, 'name')}`)
  const wrong = sorted(
    [`${SECCOMP}pod`, ...ofContainers]
      .filter(
        (key) => Object.hasOwn(annotations, key) && !/^(runtime|docker)\/default$|^localhost\//.test(annotations[key]!),
      )
      .map((key) => `${key}=${goQuote(annotations[key]!)}`),
  )
  if (wrong.length === 0) return undefined
  return { reason: 'seccompProfile', detail: `forbidden ${plural('annotation', wrong.length)} ${wrong.join(', ')}` }
}

function setSeccomp({ spec }: CheckedPod): Violation | undefined {
  const who = setters(spec, (of) => isOwnProfile(typeAt(of, 'seccompProfile')))
  if (who === undefined) return undefined
  const types = quoted(wrongProfiles(spec, 'seccompProfile'))
  return { reason: 'seccompProfile', detail: `${who} must not set securityContext.seccompProfile.type to ${types}` }
}

function baselineSeccomp(pod: CheckedPod, minor: number): Violation | undefined {
  return minor < 19 ? seccompAnnotations(pod) : setSeccomp(pod)
}

function restrictedSeccomp(pod: CheckedPod, minor: number): Violation | undefined {
  const { spec } = pod
  if (isWindows(spec, minor)) return undefined
  const wrong = setSeccomp(pod)
  if (wrong !== undefined || typeAt(spec, 'seccompProfile') !== undefined) return wrong
  const missing = containersOf(spec).filter((container) => typeAt(container, 'seccompProfile') === undefined)
  if (missing.length === 0) return undefined
  const must = 'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"'
  return { reason: 'seccompProfile', detail: `pod or ${named(missing)} ${must}` }
}

/** The safe sysctls, by the minor version that first allowed them. */
const SYSCTLS: readonly (readonly [number, readonly string[]])[] = [
  [
    0,
    [
      'kernel.shm_rmid_forced',
      'net.ipv4.ip_local_port_range',
      'net.ipv4.tcp_syncookies',
      'net.ipv4.ping_group_range',
      'net.ipv4.ip_unprivileged_port_start',
    ],
  ],
  [27, ['net.ipv4.ip_local_reserved_ports']],
  [
    29,
    [
      'net.ipv4.tcp_keepalive_time',
      'net.ipv4.tcp_fin_timeout',
      'net.ipv4.tcp_keepalive_intvl',
      'net.ipv4.tcp_keepalive_probes',
    ],
  ],
  [32, ['net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem']],
  [37, ['net.ipv4.tcp_slow_start_after_idle', 'net.ipv4.tcp_notsent_lowat']],
]

function sysctls({ spec }: CheckedPod, minor: number): Violation | undefined {
  const safe = new Set(SYSCTLS.flatMap(([since, names]) => (since <= minor ? names : [])))
  const bad = listAt(contextOf(spec), 'sysctls')
    .map((sysctl) => stringAt(sysctl, 'name'))
    .filter((name) => !safe.has(name))
  return bad.length === 0 ? undefined : { reason: 'forbidden sysctls', detail: bad.join(', ') }
}

function windowsHostProcess({ spec }: CheckedPod): Violation | undefined {
  const who = setters(spec, (of) => isTrueAt(fieldsAt(contextOf(of), 'windowsOptions'), 'hostProcess'))
  if (who === undefined) return undefined
  return { reason: 'hostProcess', detail: `${who} must not set securityContext.windowsOptions.hostProcess=true` }
}

function allowPrivilegeEscalation({ spec }: CheckedPod, minor: number): Violation | undefined {
  if (isWindows(spec, minor)) return undefined
  const bad = containersOf(spec).filter((container) => contextOf(container)?.['allowPrivilegeEscalation'] !== false)
  if (bad.length === 0) return undefined
  const detail = `${named(bad)} must set securityContext.allowPrivilegeEscalation=false`
  return { reason: 'allowPrivilegeEscalation != false', detail }
}

const VOLUME_TYPES = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
]

function restrictedVolumes({ spec }: CheckedPod): Violation | undefined {
  const bad = listAt(spec, 'volumes').filter((volume) => !VOLUME_TYPES.some((type) => isSet(volume, type)))
  if (bad.length === 0) return undefined
  const typeOf = (volume: Fields): string =>
    Object.keys(volume).find((key) => key !== 'name' && isSet(volume, key)) ?? 'unknown'
  const types = sorted(bad.map(typeOf))
  const what = `${plural('restricted volume type', types.length)} ${quoted(types)}`
  return { reason: 'restricted volume types', detail: `${volumesText(bad)} ${uses(bad.length)} ${what}` }
}

function runAsNonRoot({ spec }: CheckedPod, minor: number): Violation | undefined {
  if (hasOwnUsers(spec, minor)) return undefined
  const reason = 'runAsNonRoot != true'
  const who = setters(spec, (of) => contextOf(of)?.['runAsNonRoot'] === false)
  if (who !== undefined) return { reason, detail: `${who} must not set securityContext.runAsNonRoot=false` }
  if (isTrueAt(contextOf(spec), 'runAsNonRoot')) return undefined
  const missing = containersOf(spec).filter((container) => !isSet(contextOf(container), 'runAsNonRoot'))
  if (missing.length === 0) return undefined
  return { reason, detail: `pod or ${named(missing)} must set securityContext.runAsNonRoot=true` }
}

function runAsUser({ spec }: CheckedPod, minor: number): Violation | undefined {
  if (hasOwnUsers(spec, minor)) return undefined
  const who = setters(spec, (of) => numberAt(contextOf(of), 'runAsUser') === 0)
  return who === undefined ? undefined : { reason: 'runAsUser=0', detail: `${who} must not set runAsUser=0` }
}

/** The baseline checks, in the order in which violations are reported. */
const baseline: readonly Check[] = [
  { id: 'appArmorProfile', since: 0, run: appArmorProfile },
  { id: 'capabilities', since: 0, run: baselineCapabilities },
  { id: 'hostNamespaces', since: 0, run: hostNamespaces },
  { id: 'hostPathVolumes', since: 0, run: hostPathVolumes },
  { id: 'hostPorts', since: 0, run: hostPorts },
  { id: 'hostProbes', since: 34, run: hostProbes },
  { id: 'privileged', since: 0, run: privileged },
  { id: 'procMount', since: 0, run: procMount },
  { id: 'seLinuxOptions', since: 0, run: seLinuxOptions },
  { id: 'seccompProfile', since: 0, run: baselineSeccomp },
  { id: 'sysctls', since: 0, run: sysctls },
  { id: 'windowsHostProcess', since: 0, run: windowsHostProcess },
]

const restricted: readonly Check[] = [
  { id: 'allowPrivilegeEscalation', since: 8, run: allowPrivilegeEscalation },
  { id: 'restrictedCapabilities', since: 22, replaces: 'capabilities', run: restrictedCapabilities },
  { id: 'cgroupOptions', since: 0, run: cgroupOptions },
  { id: 'restrictedProcMount', since: 35, replaces: 'procMount', run: anyProcMount },
  { id: 'restrictedVolumes', since: 0, replaces: 'hostPathVolumes', run: restrictedVolumes },
  { id: 'runAsNonRoot', since: 0, run: runAsNonRoot },
  { id: 'runAsUser', since: 23, run: runAsUser },
  { id: 'restrictedSeccomp', since: 19, replaces: 'seccompProfile', run: restrictedSeccomp },
]

export function checkedPod(pod: Fields): CheckedPod {
  return { annotations: mapAt(fieldsAt(pod, 'metadata'), 'annotations'), spec: fieldsAt(pod, 'spec') ?? {} }
}
