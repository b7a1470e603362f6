import { listOf, nodeModule } from '../../../lib/platform.ts'
import type { Config } from '../attempt.ts'

const TLS = 'pass "ca", "cert" and "key" to connect(), or put them in the kubeconfig'
const OWN_TRANSPORT = 'pass your own transport as new KubeClient({ baseURL, fetch }) or new KubeClient({ axios })'

/** The options of axios that a client's connection cannot honour, and what to do instead. */
const REMEDIES: Readonly<Record<string, string>> = {
  httpsAgent: TLS,
  httpAgent: 'connect() keeps its own connections to its "server"',
  proxy: 'set "proxy-url" in the "kubeconfig" of connect(), or the variable HTTPS_PROXY',
  auth: 'pass "token" or "headers" to connect(), or select a user with with()',
  socketPath: 'pass the address as "server" to connect()',
  httpVersion: 'connect() uses HTTP/2 if the server offers it',
  http2Options: TLS,
  transport: OWN_TRANSPORT,
  lookup: OWN_TRANSPORT,
  family: OWN_TRANSPORT,
  maxRate: OWN_TRANSPORT,
  insecureHTTPParser: OWN_TRANSPORT,
  beforeRedirect: 'only redirects below the "server" of connect() are followed',
}

/** @throws TypeError if the config sets an option that would be ignored in silence */
export function refuseOwnTransport(config: Config): void {
  const { adapter, env, fetchOptions, decompress, responseEncoding } = config
  for (const name in REMEDIES) if (Reflect.get(config, name)) refuse(name, REMEDIES[name]!)
  // Such an adapter would send the request without the client's identity.
  if (listOf(adapter).some((each) => typeof each === 'function'))
    refuse('adapter', `${OWN_TRANSPORT}. If a cache plugin sets it, set that up before you attach`)
  if (env?.fetch) refuse('env.fetch', OWN_TRANSPORT)
  if (fetchOptions && 'dispatcher' in fetchOptions) refuse('fetchOptions.dispatcher', TLS)
  if (decompress === false) refuse('decompress: false', 'connect() always decompresses')
  if (responseEncoding && !/^utf-?8$/i.test(responseEncoding)) refuse('responseEncoding', "decode an 'arraybuffer'")
}

function refuse(name: string, remedy: string): never {
  throw new TypeError(`attachFreshRead: a KubeClient cannot honour axios's "${name}". Remove it; ${remedy}`)
}

/** Whether axios would choose its adapter for Node, whose streams and bytes are Node's. */
export function isForNode(config: Config): boolean {
  return listOf(config.adapter)[0] !== 'fetch' && !!nodeModule('node:stream')
}
