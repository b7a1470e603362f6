/** Ports on which `serve()` listens in this process. */
export const servedPorts: Set<number> = new Set()

/** Whether `url` leads to a `serve()` of this process, which is known not to be a real cluster. */
export function isServedHere({ hostname, port }: URL): boolean {
  return servedPorts.has(Number(port)) && ['localhost', '127.0.0.1', '[::1]'].includes(hostname)
}
