import { defaultEmulatedVersion, type FeatureName } from '@freshread/core'
import type { JsonObject } from '../go/json-object.ts'

/** The server settings that decide which objects are valid. */
export interface Capabilities {
  /** Whether privileged containers are accepted, as with kube-apiserver's `--allow-privileged`. Default true. */
  readonly allowPrivileged?: boolean | undefined
  /** Whether a feature gate is on. */
  readonly enabled: (gate: FeatureName) => boolean
  /** The emulated Kubernetes minor version, such as 37. */
  readonly emulatedMinor: number
  /** The stored pod spec, on an update. A rule that it already breaks may not apply to the update. */
  readonly storedPodSpec?: JsonObject | undefined
}

let active: Capabilities = { enabled: () => false, emulatedMinor: Number(defaultEmulatedVersion.split('.')[1]) }

/**
 * Runs a synchronous validation with one server's capabilities. Upstream sets them once in global variables, but
 * several mock servers can share a process, so the mock sets them for each call.
 */
export function withCapabilities<T>(given: Capabilities, validate: () => T): T {
  const outer = active
  active = given
  try {
    return validate()
  } finally {
    active = outer
  }
}

/** Returns the capabilities of the running validation. */
export function capabilities(): Capabilities {
  return active
}

/** Whether the running validation accepts privileged and hostProcess containers. */
export function allowsPrivileged(): boolean {
  return active.allowPrivileged ?? true
}
