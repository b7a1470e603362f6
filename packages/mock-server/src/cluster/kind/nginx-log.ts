import type { Process } from '../kubelet/runtime/process.ts'

/**
 * Writes a line of nginx's error log. As in the real image, the error and access logs go to the container's log rather
 * than the process's output, even if an exec request or a script started nginx.
 */
export function logMessage({ host, containerLog }: Process, level: 'notice' | 'error' | 'emerg', text: string): void {
  const time = new Date(host.clock.now()).toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ')
  containerLog.write(`${time} [${level}] 1#1: ${text}\n`)
}

/** Writes a line of the access log: the combined format, followed by `X-Forwarded-For`. */
export function logRequest({ host, containerLog }: Process, request: Request, status: number, bytes: number): void {
  const [, day, month, year, time] = new Date(host.clock.now()).toUTCString().split(' ')
  const { pathname, search } = new URL(request.url)
  const line = quote(`${request.method} ${pathname}${search} HTTP/1.1`)
  const headers = ['referer', 'user-agent', 'x-forwarded-for'].map((name) => quote(request.headers.get(name) ?? '-'))
  containerLog.write(
    `127.0.0.1 - - [${day}/${month}/${year}:${time} +0000] ${line} ${status} ${bytes} ${headers.join(' ')}\n`,
  )
}

/** Quotes and escapes a log field as nginx does, so that a request cannot inject fields or lines. */
export function quote(text: string): string {
  const escape = (character: string): string =>
    `\\x${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`
  return `"${text.replaceAll(/["\\]|[^ -~\u0100-\uffff]/g, escape)}"`
}
