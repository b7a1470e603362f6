// Selects a proxy by Go's rules. npm's proxy libraries treat loopback addresses, subdomains and CIDR ranges
// differently.
import { BlockList, isIP } from 'node:net'
import { addressOf, isLoopback, parseAddress } from './address.ts'
import { basicAuthOf } from './basic-auth.ts'
import type { HeaderRecord } from './types.ts'

/** @param setting the setting's name for error messages, which omit `address` because it may hold a password */
export function parseProxy(address: string, setting: string): URL {
  const url = parseAddress(address)
  if (url && /^(https?|socks(4a?|5h?)?):$/.test(url.protocol)) return url
  const message = `Invalid ${setting}: expected an http, https or socks5 URL, such as http://proxy:3128`
  throw Object.assign(new TypeError(message), { code: 'ERR_INVALID_URL' })
}

export function isSocks(proxy: URL): boolean {
  return proxy.protocol.startsWith('socks')
}

export function proxyHeaders(proxy: URL): HeaderRecord {
  const authorization = basicAuthOf(proxy)
  return authorization ? { 'proxy-authorization': authorization } : {}
}

/** The proxy that `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` select for a URL. */
export function proxyFromEnvironment(url: URL): URL | undefined {
  const variable = url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY'
  const address = readVariable(variable)
  if (!address || isLoopback(url)) return undefined
  const exceptions = readVariable('NO_PROXY').toLowerCase().split(',')
  return exceptions.some((rule) => matches(rule.trim(), url)) ? undefined : parseProxy(address, variable)
}

function readVariable(name: string): string {
  return process.env[name] || process.env[name.toLowerCase()] || ''
}

function matches(rule: string, url: URL): boolean {
  if (rule === '*') return true
  const { host, port } = addressOf(url)
  const [, network, prefix] = /^(.+)\/(\d+)$/.exec(rule) ?? []
  if (network) return isInSubnet(host, network, Number(prefix))
  const [, name = rule, rulePort] = (isIP(rule) ? null : /^\[?(.*?)\]?:(\d+)$/.exec(rule)) ?? []
  if (!name || (rulePort && Number(rulePort) !== port)) return false
  if (isIP(host)) return isInSubnet(host, name)
  const domain = name.replace(/^\*\./, '.')
  return domain.startsWith('.') ? host.endsWith(domain) : `.${host}`.endsWith(`.${domain}`)
}

function isInSubnet(host: string, network: string, prefix?: number): boolean {
  const version = isIP(network)
  const [family, bits] = version === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const)
  if (version === 0 || version !== isIP(host) || (prefix ?? bits) > bits) return false
  const subnet = new BlockList()
  subnet.addSubnet(network, prefix ?? bits, family)
  return subnet.check(host, family)
}
