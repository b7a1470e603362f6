import { emulatedVersions, type CacherTuning } from '@freshread/core'
import { messageOf, parseFeatureGates } from '@freshread/core/apiserver'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { OFF_BY_DEFAULT } from '../apiserver/resources/admission-plugins.ts'
import type { ServeOptions } from '../hosts/http.ts'
import { isOriginPattern } from '../hosts/node/origin-patterns.ts'
import { CONTROLLERS, type ControllerName } from '../server/options.ts'
import { ACCESS_FLAGS, type AccessFlags } from './access-flags.ts'
import { addClusterFlags, type ClusterFlags } from './cluster-flags.ts'
import { ETCD_FLAGS, type EtcdFlags } from './etcd-flags.ts'
import { csvFields, several, trueOrFalse, wholeNumber } from './flag-values.ts'
import { addLoadFlags, type LoadFlags } from './load-flags.ts'
import { TLS_FLAGS, type TlsFlags } from './tls-flags.ts'

/** The flags of the commands that start a server. */
export interface ServerFlags extends AccessFlags, ClusterFlags, EtcdFlags, LoadFlags, TlsFlags {
  readonly port: number
  readonly bind: string
  /**
   * Serves everything under this path. Only `serve` has this flag, because `run` sets up in-cluster configuration,
   * whose address cannot include a path.
   */
  readonly pathPrefix?: string
  readonly hostName?: readonly string[]
  readonly cors?: readonly string[]
  readonly corsAllowedOrigins?: readonly string[]
  readonly allowPrivileged?: boolean
  readonly featureGates?: Readonly<Record<string, boolean>>
  readonly emulatedVersion?: string
  readonly seed?: number
  readonly coldCaches?: boolean
  readonly watchCacheMaxEvents?: number
  readonly controllers?: readonly ControllerName[]
  readonly enableAdmissionPlugins?: readonly string[]
  readonly disableAdmissionPlugins?: readonly string[]
  readonly callWebhooks?: boolean
  readonly webhookService?: Readonly<Record<string, string>>
  readonly minRequestTimeout?: number
  readonly serviceClusterIpRange?: string
  readonly tuning?: CacherTuning
  readonly control: boolean
  readonly controlFrom: 'loopback' | 'anyone'
}

/**
 * Adds the {@link ServerFlags} to a command. Flags that also exist in kube-apiserver use kube-apiserver's name and
 * syntax.
 */
export function addServerFlags(command: Command, defaultPort: number): Command {
  addLoadFlags(command)
    .addOption(
      new Option(
        '--preset <name>',
        'Imitate a kind cluster: --cluster, RBAC, TLS, CoreDNS and nginx; other flags override it',
      )
        .choices(['kind'])
        .implies({ authorizationMode: 'RBAC' }),
    )
    .option('--port <port>', 'TCP port; 0 picks a free one', wholeNumber(0, 65_535), defaultPort)
    .option('--bind <address>', 'Address to listen on; 0.0.0.0 exposes the API to the network', '127.0.0.1')
    .option('--host-name <names>', 'Host names to accept besides localhost and IP addresses', several)
    .option('--cors <origins>', 'Origins to allow besides local ones; * allows all, without cookies', several)
    .option(
      '--cors-allowed-origins <patterns>',
      "Regular expressions for origins that get kube-apiserver's CORS headers",
      originPatterns,
    )
    .option('--feature-gates <gates>', 'Feature gates, such as WatchList=false', featureGates)
    .option('--emulated-version <version>', `Kubernetes version to emulate: ${emulatedVersions.join(', ')}`, version)
    .option('--seed <n>', 'Generate the same names and uids on every run', wholeNumber(0, 2_147_483_647))
    .option('--cold-caches', 'Delay new CRDs as a real server does: 404 until established, 429 for the first LIST')
    .option(
      '--watch-cache-max-events <n>',
      'Most events in the history of each watch cache; 0 for the default',
      maxEvents,
    )
    .option('--controllers <names>', `Controllers to run: ${CONTROLLERS.join(', ')}`, several)
    .option('--enable-admission-plugins <names>', `Admission plugins to enable: ${OFF_BY_DEFAULT.join(', ')}`, several)
    .option('--disable-admission-plugins <names>', 'Admission plugins to disable, such as PodSecurity', several)
    .option('--allow-privileged [boolean]', 'Accept privileged containers (default: true)', trueOrFalse)
    .option('--call-webhooks', 'Call admission and conversion webhooks that have a URL')
    .option(
      '--webhook-service <targets>',
      'Call webhooks, and map their Services to URLs: my-ns/my-svc=https://127.0.0.1:9443',
      targets,
    )
    .option('--service-cluster-ip-range <cidrs>', 'CIDR for cluster IPs, or two for dual-stack (default: 10.0.0.0/24)')
    .option('--min-request-timeout <seconds>', 'Minimum time a watch stays open', wholeNumber(1, 2_147_483))
    .option('--tuning <values>', 'Watch cache settings, such as blockTimeout=300,history.capacity=50', tuning)
    .addOption(
      new Option('--authorization-mode <mode>', 'How requests are authorized')
        .choices(['AlwaysAllow', 'RBAC'])
        .default('AlwaysAllow'),
    )
    .option(
      '--anonymous-auth <boolean>',
      'Accept requests without credentials (default: true, unless credentials are checked without RBAC)',
      trueOrFalse,
    )
    .option('--no-control', 'Disable the control routes and the dashboard under /_freshread/')
    .addOption(
      new Option('--control-from <who>', 'Clients that can use the control routes')
        .choices(['loopback', 'anyone'])
        .default('loopback'),
    )
  addClusterFlags(command)
  for (const [flag, help] of [...ACCESS_FLAGS, ...TLS_FLAGS, ...ETCD_FLAGS]) command.option(flag, help)
  return command
}

/** Converts the network flags to options of `serve()`. */
export function portOptions(flags: ServerFlags): ServeOptions {
  return {
    port: flags.port,
    host: flags.bind,
    ...(flags.pathPrefix !== undefined && { pathPrefix: flags.pathPrefix }),
    control: flags.control ? flags.controlFrom : 'off',
    ...(flags.cors && { cors: flags.cors }),
    ...(flags.corsAllowedOrigins && { corsAllowedOrigins: flags.corsAllowedOrigins }),
    ...(flags.hostName && { hostNames: flags.hostName }),
  }
}

/** Combines `--tuning` and `--watch-cache-max-events` into the server's `tuning` option. */
export function tuningOption({ tuning, watchCacheMaxEvents = 0 }: ServerFlags): CacherTuning | undefined {
  if (watchCacheMaxEvents === 0) return tuning
  return { ...tuning, history: { ...tuning?.history, upperBoundCapacity: watchCacheMaxEvents } }
}

function maxEvents(text: string): number {
  const value = wholeNumber(0, 2 ** 31 - 1)(text)
  if (value > 0 && value < 100) throw new InvalidArgumentError('It must be 0 or at least 100.')
  return value
}

/** Parses `--cors-allowed-origins` as CSV, like kube-apiserver, so that a quoted pattern can contain a comma. */
function originPatterns(text: string, before: readonly string[] = []): readonly string[] {
  const patterns = text === '' ? [] : csvFields(text)
  const invalid = patterns.find((pattern) => !isOriginPattern(pattern))
  if (invalid === undefined) return [...before, ...patterns]
  throw new InvalidArgumentError(
    `Expected a regular expression that marks both ends of the host, such as //localhost(:|$), got "${invalid}".`,
  )
}

function featureGates(text: string, before: Readonly<Record<string, boolean>> = {}): Record<string, boolean> {
  try {
    return { ...before, ...parseFeatureGates(text) }
  } catch (error) {
    throw new InvalidArgumentError(messageOf(error))
  }
}

function targets(text: string, before: Readonly<Record<string, string>> = {}): Record<string, string> {
  const pairs = several(text).map((part) => {
    const [service, ...origin] = part.split('=')
    if (!/^[^/]+\/[^/]+$/.test(service!) || origin.length !== 1)
      throw new InvalidArgumentError(`Expected namespace/name=https://host:port, got ${part}.`)
    return [service, origin[0]] as const
  })
  return { ...before, ...Object.fromEntries(pairs) }
}

/** Parses `--tuning`: `name=value` pairs, where a dot selects a nested field. The server validates the names. */
function tuning(text: string, before: Tuning = {}): Tuning {
  const values: Record<string, unknown> = { ...before }
  for (const part of several(text)) {
    const [, name, inner, value] = /^(\w+)(?:\.(\w+))?=(\d{1,15}|true|false)$/.exec(part) ?? []
    if (name === undefined) throw new InvalidArgumentError(`Expected name=number or name=true, got ${part}.`)
    const read = JSON.parse(value!) as number | boolean
    values[name] = inner === undefined ? read : { ...(values[name] as object), [inner]: read }
  }
  return values
}

type Tuning = Readonly<Record<string, unknown>>

/** Parses `--emulated-version`, which accepts `1.36` or kube-apiserver's syntax `kube=1.36`. */
function version(text: string): string {
  return text.replace(/^kube=/, '')
}
