import { errorToStatus } from '@freshread/core'
import { goQuote, messageOf, newBadRequest, newInternalError } from '@freshread/core/apiserver'
import { iterateStream } from '../../../lib/iterate-stream.ts'
import type { ContainerRef, NodeRuntime, ProcessStreams } from '../../node-runtime.ts'
import type { RequestScope } from '../../request/scope.ts'
import type { KubeResponse } from '../../wire/message.ts'
import { queryBoolean, type Query } from '../../wire/query.ts'
import { serveChannels, V4_PROTOCOLS, V5_PROTOCOL, type Channels } from './channels.ts'
import { negotiateProtocol } from './upgrade.ts'

/**
 * The subprotocols that report a command's result as a JSON Status. Older ones send only an error message, on failure.
 */
const STATUS_PROTOCOLS = [V5_PROTOCOL, ...V4_PROTOCOLS]
const PROTOCOLS = [...STATUS_PROTOCOLS, 'channel.k8s.io', 'base64.channel.k8s.io']
const CHANNEL = { stdin: 0, stdout: 1, stderr: 2, error: 3 } as const

type StreamOptions = Readonly<Record<'stdin' | 'stdout' | 'stderr' | 'tty', boolean>>

/** Serves `exec` or `attach` (`pkg/util/proxy: StreamTranslatorHandler`). */
export function remoteCommand(scope: RequestScope, runtime: NodeRuntime, ref: ContainerRef): KubeResponse {
  const options = streamOptions(scope.query)
  const command = scope.query.get('command') ?? []
  const isExec = scope.subresource?.name === 'exec'
  // Check the container before negotiating the protocol. After a protocol error, kubectl would retry with SPDY and show
  // only the SPDY error, which would hide that the container is not running.
  if (!runtime.isRunning(ref)) throw new Error(`container not found (${goQuote(ref.container)})`)
  const protocol = negotiateProtocol(scope.request, PROTOCOLS)
  const first = (['stdout', 'stderr', 'stdin'] as const).find((name) => options[name])
  if (first === undefined) throw newBadRequest('you must specify at least 1 of stdin, stdout, stderr')
  if (isExec && command.length === 0) throw newBadRequest('you must specify at least one command for the container')

  const run = async (streams: ProcessStreams): Promise<number> =>
    isExec ? runtime.exec(ref, command, streams) : runtime.attach(ref, streams).then(() => 0)
  return serveChannels(protocol, async (channels) => {
    // Signal that the session is established, by sending an empty message on stdout. If the client did not request
    // stdout, use stderr, or else the error channel.
    void channels.write(CHANNEL[first === 'stdin' ? 'error' : first], '')
    const status = await run(processStreams(channels, options)).then(exitStatus, (error: unknown) =>
      errorToStatus(newInternalError(`error executing command in container: ${messageOf(error)}`)),
    )
    const result = STATUS_PROTOCOLS.includes(protocol) ? JSON.stringify(status) : status.message
    if (result !== undefined) await channels.write(CHANNEL.error, result)
  })
}

function streamOptions(query: Query): StreamOptions {
  const flag = (name: string): boolean => queryBoolean(query, name) ?? false
  return { stdin: flag('stdin'), stdout: flag('stdout'), stderr: flag('stderr') && !flag('tty'), tty: flag('tty') }
}

function processStreams({ open, write, signal }: Channels, options: StreamOptions): ProcessStreams {
  const output = (name: 'stdout' | 'stderr') => (data: Uint8Array) => {
    if (options[name] && data.length > 0) void write(CHANNEL[name], data)
  }
  return {
    stdin: options.stdin ? iterateStream(open(CHANNEL.stdin)) : undefined,
    stdout: output('stdout'),
    stderr: output(options.tty ? 'stdout' : 'stderr'),
    tty: options.tty,
    signal,
  }
}

function exitStatus(code: number): { readonly message?: string; readonly [field: string]: unknown } {
  if (code === 0) return { metadata: {}, status: 'Success' }
  return {
    metadata: {},
    status: 'Failure',
    message: `command terminated with non-zero exit code: command terminated with exit code ${code}`,
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: String(code) }] },
  }
}
