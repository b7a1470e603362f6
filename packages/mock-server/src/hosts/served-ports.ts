/** Ports on which `serve()` listens in this process. */
export const servedPorts: Set<number> = new Set()

/** Whether `url` points to a `serve()` in this process, and therefore not to a real cluster. */
export function isServedHere({ hostname, port }: URL): boolean {
  return servedPorts.has(Number(port)) && ['localhost', '127.0.0.1', '[::1]'].includes(hostname)
}
