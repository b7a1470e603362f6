import { messageOf, pause } from '@freshread/core/apiserver'
import type { Container, Pod } from '../framework/objects.ts'
import { commandGuess, formatCommand, imageRemedy, type Guess } from './guesses.ts'
import { toText } from './runtime/bytes.ts'
import type { ContainerInstance } from './runtime/container-instance.ts'
import { EXIT_NOT_FOUND, raceAbort } from './runtime/signals.ts'

export type Probe = NonNullable<Container['readinessProbe']>
type Hook = NonNullable<NonNullable<Container['lifecycle']>['preStop']>

/**
 * The result of a probe or hook. `unhandled` counts as a success, and means that the target port or command is not
 * simulated. `isRefused` is set if the probe or hook failed because strict mode forbids assuming its outcome.
 */
type HandlerResult = 'success' | 'unhandled' | { readonly failure: string; readonly isRefused?: true }

interface HandlerContext {
  readonly kind: 'probe' | 'hook'
  readonly pod: Pod
  readonly signal: AbortSignal
}

const LOOPBACK_HOSTS = new Set(['localhost', '127.0.0.1', '::1'])
const REDIRECT_STATUSES = new Set([301, 302, 303, 307, 308])
/** The kubelet's limit for the output of a probe. */
const MAX_OUTPUT_LENGTH = 10_240

/** Runs the action of a probe or lifecycle hook. `host` fields are ignored, so requests always go to the pod itself. */
export function runHandler(
  handler: Probe & Hook,
  instance: ContainerInstance,
  context: HandlerContext,
): Promise<HandlerResult> {
  const result = runAction(handler, instance, context).catch((error: unknown) => ({ failure: messageOf(error) }))
  return raceAbort(result, context.signal, { failure: 'context deadline exceeded' })
}

async function runAction(
  { exec, httpGet, tcpSocket, grpc, sleep }: Probe & Hook,
  instance: ContainerInstance,
  context: HandlerContext,
): Promise<HandlerResult> {
  const { kind, pod, signal } = context
  if (exec) return runExec(exec.command ?? [], instance, signal)
  const refusal = guessHost(instance, pod, (httpGet ?? tcpSocket)?.host)
  if (refusal) return refusal
  if (httpGet) return runHttpGet(httpGet, instance, kind)
  if (tcpSocket) {
    const port = resolvePort(instance.spec, tcpSocket.port)
    return port && instance.host.ports.get(port) ? 'success' : guessPort(instance, 'TCP', port ?? tcpSocket.port)
  }
  if (grpc) return guessPort(instance, 'gRPC', grpc.port)
  if (!sleep) return 'unhandled'
  await pause(instance.host.clock, sleep.seconds * 1000, signal)
  return 'success'
}

async function runExec(
  command: readonly string[],
  instance: ContainerInstance,
  signal: AbortSignal,
): Promise<HandlerResult> {
  let output = ''
  let unknownDepth: number | undefined
  let refusal: string | undefined
  const collect = (data: Uint8Array): void => {
    output = (output + toText(data)).slice(0, MAX_OUTPUT_LENGTH)
  }
  const exitCode = await instance.exec(
    command,
    { stdin: undefined, stdout: collect, stderr: collect, tty: false, signal },
    async ({ depth, command: [name = ''] }, gap) => {
      unknownDepth = depth
      const guess = commandGuess(instance.spec, name, `the probe or hook (${formatCommand(command)}) succeeds`, gap)
      if (instance.host.mayGuess(guess)) return 0
      refusal = guess.problem
      return EXIT_NOT_FOUND
    },
  )
  if (refusal) return { failure: refusal, isRefused: true }
  if (unknownDepth === 0) return 'unhandled'
  // If the script ran an unknown command, ignore the script's exit code. An unknown command prints nothing, so
  // `redis-cli ping | grep PONG` would otherwise always fail.
  return exitCode === 0 || unknownDepth !== undefined ? 'success' : { failure: output }
}

async function runHttpGet(
  { port, scheme, path = '/', httpHeaders = [] }: NonNullable<Hook['httpGet']>,
  instance: ContainerInstance,
  kind: HandlerContext['kind'],
): Promise<HandlerResult> {
  const number = resolvePort(instance.spec, port)
  if (number === undefined)
    return kind === 'hook' ? guessPort(instance, 'HTTP', port) : { failure: `port "${port}" not found` }
  const handler = instance.host.ports.get(number)
  if (!handler || !('fetch' in handler)) return guessPort(instance, 'HTTP', number)
  // Simulated ports serve only plain HTTP, so warn about a probe that uses HTTPS. A hook needs no warning, because a
  // real kubelet falls back to HTTP for hooks.
  const refusal = kind === 'probe' && scheme === 'HTTPS' && guessTls(instance, number)
  if (refusal) return refusal
  const headers = httpHeaders.map(({ name, value }): [string, string] => [name, value])
  const url = new URL(`http://localhost:${number}/${path.replace(/^\//, '')}`)
  const response = await handler.fetch(new Request(url.href, { headers }))
  response.body?.cancel().catch(() => {})
  if (response.status >= 400) return { failure: `HTTP probe failed with statuscode: ${response.status}` }
  return (kind === 'probe' && guessRedirect(instance, url, response)) || 'success'
}

function resolvePort({ ports }: Container, port: number | string): number | undefined {
  return typeof port === 'number' ? port : ports?.find(({ name }) => name === port)?.containerPort
}

/**
 * Warns that the outcome of a probe or hook has to be assumed. Returns a failure if strict mode forbids the assumption.
 */
function reportGuess({ host }: ContainerInstance, guess: Guess): HandlerResult | undefined {
  return host.mayGuess(guess) ? undefined : { failure: guess.problem, isRefused: true }
}

function guessHost(instance: ContainerInstance, { spec }: Pod, host: string | undefined): HandlerResult | undefined {
  // No warning is needed if `host` refers to the pod itself. A real kubelet connects from the node's network, so a
  // loopback address refers to the pod only with `hostNetwork`. Also skip the warning if the container only idles in
  // place of the real program (`isPlaceholder`).
  if (!host || instance.isPlaceholder || (spec.hostNetwork && LOOPBACK_HOSTS.has(host))) return undefined
  return reportGuess(instance, {
    problem: `host "${host}" of a probe or hook is outside the pod`,
    assumption: 'it leads to the pod',
    remedy: 'Remove the host field to reach the pod',
  })
}

function guessTls(instance: ContainerInstance, port: number): HandlerResult | undefined {
  return reportGuess(instance, {
    problem: `a probe uses HTTPS on port ${port}, which serves plain HTTP`,
    assumption: 'the real program serves TLS there',
    remedy: 'TLS is not simulated; use scheme HTTP or a tcpSocket probe in this test',
  })
}

/**
 * Warns if a probe is redirected to the same host, because a real kubelet follows that redirect and the simulated
 * kubelet does not. A redirect to another host needs no warning, because a real kubelet also counts it as a success
 * without following it.
 */
function guessRedirect(
  instance: ContainerInstance,
  url: URL,
  { status, headers }: Response,
): HandlerResult | undefined {
  const location = REDIRECT_STATUSES.has(status) && headers.get('location')
  if (!location || (URL.canParse(location, url.href) && new URL(location, url).hostname !== url.hostname))
    return undefined
  return reportGuess(instance, {
    topic: `redirect from ${url.href}`,
    problem: `a probe's redirect to "${location}" is not followed`,
    assumption: 'the probe succeeds',
    remedy: 'Probe that path, or return its response from the handler',
  })
}

function guessPort(
  instance: ContainerInstance,
  protocol: 'HTTP' | 'TCP' | 'gRPC',
  port: number | string,
): HandlerResult {
  const { spec, isPlaceholder } = instance
  const isDeclared = typeof port === 'number'
  if (isPlaceholder && isDeclared) return 'unhandled'
  const problem = `nothing serves ${protocol} on port ${port}`
  let remedy = imageRemedy(spec, `({ serve }) => serve(${port}, () => new Response())`)
  if (!isDeclared) remedy = "Add that name to the container's ports"
  if (protocol === 'gRPC') remedy = 'gRPC is not simulated; use another kind of probe in this test'
  return reportGuess(instance, { problem, assumption: 'the probe or hook succeeds', remedy }) ?? 'unhandled'
}
