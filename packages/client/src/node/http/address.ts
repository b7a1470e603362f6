const DEFAULT_PORTS: Readonly<Record<string, number>> = { 'http:': 80, 'https:': 443 }
const SOCKS_PORT = 1080

/** Returns the host and port of a server or proxy. An IPv6 address loses its brackets. */
export function addressOf({ hostname, port, protocol }: URL): { host: string; port: number } {
  return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port) || (DEFAULT_PORTS[protocol] ?? SOCKS_PORT) }
}

/** A server's URL without its user, query and trailing slashes. */
export function baseUrlOf({ origin, pathname }: URL): string {
  return origin + pathname.replace(/(?<!\/)\/+$/, '')
}

export function isLoopback({ hostname }: URL): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname)
}

/** Parses the address of a server or proxy. As in kubectl, `host:port` means plain HTTP. */
export function parseAddress(address: string): URL | undefined {
  const url = address.includes('://') ? address : `http://${address}`
  return URL.canParse(url) ? new URL(url) : undefined
}
