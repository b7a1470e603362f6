import { invalid, type FieldError } from '@freshread/core/apiserver'
import { POD_SECURITY_PREFIX } from '../../resources/admission-objects.ts'
import type { Level } from './checks.ts'

/** A Pod Security level, and the Kubernetes version whose rules for that level apply. */
export interface Standard {
  readonly level: Level
  /** The minor version of Kubernetes; `undefined` means `latest`. */
  readonly minor: number | undefined
}

/** The level and version that a namespace sets for each mode (`pod-security-admission: api: Policy`). */
export interface PodSecurity {
  readonly enforce: Standard
  readonly warn: Standard
  readonly audit: Standard
}

const LEVELS: readonly string[] = ['privileged', 'baseline', 'restricted'] satisfies Level[]
const ANYTHING: Standard = { level: 'privileged', minor: undefined }

export function standardText({ level, minor }: Standard): string {
  return `${level}:${minor === undefined ? 'latest' : `v1.${minor}`}`
}

/** Returns a positive number if `a` is stricter than `b`. */
export function compareLevels(a: Standard, b: Standard): number {
  return LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level)
}

/**
 * Parses the Pod Security labels of a namespace. An invalid level is reported in `errors`, and is treated as `restricted`
 * in the `enforce` mode and as `privileged` in the other modes.
 */
export function podSecurityOf(labels: Readonly<Record<string, string>>): {
  readonly security: PodSecurity
  readonly errors: readonly FieldError[]
} {
  const errors: FieldError[] = []
  const labelled = (name: string): string | undefined => {
    const key = `${POD_SECURITY_PREFIX}${name}`
    return Object.hasOwn(labels, key) ? labels[key] : undefined
  }
  const read = (mode: string): Standard => {
    const [level, version] = [labelled(mode), labelled(`${mode}-version`)]
    const known = level === undefined || LEVELS.includes(level)
    const at = (name: string): string => `metadata.labels[${POD_SECURITY_PREFIX}${name}]`
    if (!known) errors.push(invalid(at(mode), level, `must be one of ${LEVELS.join(', ')}`))
    const minor = /^v1\.(0|[1-9]\d*)$/.exec(version ?? '')?.[1]
    if (version !== undefined && version !== 'latest' && minor === undefined) {
      errors.push(invalid(at(`${mode}-version`), version, 'must be "latest" or "v1.x"'))
    }
    const strictest = mode === 'enforce' ? 'restricted' : 'privileged'
    return {
      level: known ? ((level as Level | undefined) ?? 'privileged') : strictest,
      minor: minor === undefined ? undefined : Number(minor),
    }
  }
  const enforce = read('enforce')
  const audit = read('audit')
  let warn = read('warn')
  const enforced = LEVELS.includes(labelled('enforce') ?? '')
  if (labelled('warn') === undefined && enforced && compareLevels(enforce, ANYTHING) > 0) {
    warn = { level: enforce.level, minor: labelled('warn-version') === undefined ? enforce.minor : warn.minor }
  }
  return { security: { enforce, warn, audit }, errors }
}
