/** The server settings that restrict which pod specs are valid (`pkg/capabilities`). */
interface Capabilities {
  /** Whether privileged containers are accepted, as with kube-apiserver's `--allow-privileged`. Default true. */
  readonly allowPrivileged?: boolean | undefined
}

let active: Capabilities = {}

/**
 * Runs a synchronous validation with one server's capabilities. Upstream sets them once in a global variable, but
 * several mock servers can share a process, so the mock sets them for each call.
 */
export function withCapabilities<T>(capabilities: Capabilities, validate: () => T): T {
  const outer = active
  active = capabilities
  try {
    return validate()
  } finally {
    active = outer
  }
}

/** Whether the running validation accepts privileged and hostProcess containers. */
export function allowsPrivileged(): boolean {
  return active.allowPrivileged ?? true
}
