import { messageOf, pause } from '@freshread/core/apiserver'
import type { Container } from '../framework/objects.ts'
import { commandGuess, formatCommand, imageRemedy } from './guesses.ts'
import { toText } from './runtime/bytes.ts'
import type { ContainerInstance } from './runtime/container-instance.ts'
import { EXIT_NOT_FOUND, raceAbort } from './runtime/signals.ts'

export type Probe = NonNullable<Container['readinessProbe']>
type Hook = NonNullable<NonNullable<Container['lifecycle']>['preStop']>

/** `unhandled`: nothing in the pod simulates the port or command. It counts as a success, unless strict mode refuses it. */
type HandlerResult = 'success' | 'unhandled' | { readonly failure: string; readonly isRefused?: true }

/** The kubelet's limit for the output of a probe. */
const MAX_OUTPUT_LENGTH = 10_240

/** Runs the action of a probe or lifecycle hook. It only ever reaches the pod itself: `host` fields are ignored. */
export function runHandler(
  handler: Probe & Hook,
  instance: ContainerInstance,
  signal: AbortSignal,
): Promise<HandlerResult> {
  const result = runAction(handler, instance, signal).catch((error: unknown) => ({ failure: messageOf(error) }))
  return raceAbort(result, signal, { failure: 'context deadline exceeded' })
}

async function runAction(
  { exec, httpGet, tcpSocket, grpc, sleep }: Probe & Hook,
  instance: ContainerInstance,
  signal: AbortSignal,
): Promise<HandlerResult> {
  if (exec) return runExec(exec.command ?? [], instance, signal)
  if (httpGet) return runHttpGet(httpGet, instance)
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
  // A script such as `redis-cli ping | grep PONG` fails only because its command is not simulated.
  return exitCode === 0 || unknownDepth !== undefined ? 'success' : { failure: output }
}

async function runHttpGet(
  { port, path = '/', httpHeaders = [] }: NonNullable<Hook['httpGet']>,
  instance: ContainerInstance,
): Promise<HandlerResult> {
  const number = resolvePort(instance.spec, port)
  if (number === undefined) return { failure: `port "${port}" not found` }
  const handler = instance.host.ports.get(number)
  if (!handler || !('fetch' in handler)) return guessPort(instance, 'HTTP', number)
  const headers = httpHeaders.map(({ name, value }): [string, string] => [name, value])
  const response = await handler.fetch(
    new Request(`http://localhost:${number}/${path.replace(/^\//, '')}`, { headers }),
  )
  response.body?.cancel().catch(() => {})
  return response.status < 400 ? 'success' : { failure: `HTTP probe failed with statuscode: ${response.status}` }
}

function resolvePort({ ports }: Container, port: number | string): number | undefined {
  return typeof port === 'number' ? port : ports?.find(({ name }) => name === port)?.containerPort
}

function guessPort(
  { spec, host, isPlaceholder }: ContainerInstance,
  protocol: 'HTTP' | 'TCP' | 'gRPC',
  port: number | string,
): HandlerResult {
  const isDeclared = typeof port === 'number'
  if (isPlaceholder && isDeclared) return 'unhandled'
  const problem = `nothing serves ${protocol} on port ${port}`
  let remedy = imageRemedy(spec, `({ serve }) => serve(${port}, () => new Response())`)
  if (!isDeclared) remedy = "Add that name to the container's ports"
  if (protocol === 'gRPC') remedy = 'gRPC is not simulated; use another kind of probe in this test'
  const isAllowed = host.mayGuess({ problem, assumption: 'the probe or hook succeeds', remedy })
  return isAllowed ? 'unhandled' : { failure: problem, isRefused: true }
}
