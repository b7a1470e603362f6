import { messageOf } from '@freshread/core/apiserver'
import type { Container } from '../framework/objects.ts'
import { toText } from './runtime/bytes.ts'
import type { ContainerInstance } from './runtime/container-instance.ts'
import { pause, raceAbort } from './runtime/signals.ts'

export type Probe = NonNullable<Container['readinessProbe']>
type Hook = NonNullable<NonNullable<Container['lifecycle']>['preStop']>

/** `unhandled`: nothing in the pod simulates the port or command. It counts as a success. */
type HandlerResult = 'success' | 'unhandled' | { readonly failure: string }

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
  { exec, httpGet, sleep }: Hook,
  instance: ContainerInstance,
  signal: AbortSignal,
): Promise<HandlerResult> {
  if (exec) return runExec(exec.command ?? [], instance, signal)
  if (httpGet) return runHttpGet(httpGet, instance)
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
  const collect = (data: Uint8Array): void => {
    output = (output + toText(data)).slice(0, MAX_OUTPUT_LENGTH)
  }
  const exitCode = await instance.exec(
    command,
    { stdin: undefined, stdout: collect, stderr: collect, tty: false, signal },
    async ({ depth }) => {
      unknownDepth = depth
      return 0
    },
  )
  if (unknownDepth === 0) return 'unhandled'
  // A script such as `redis-cli ping | grep PONG` fails only because its command is not simulated.
  return exitCode === 0 || unknownDepth !== undefined ? 'success' : { failure: output }
}

async function runHttpGet(
  { port, path = '/', httpHeaders = [] }: NonNullable<Hook['httpGet']>,
  { spec, host }: ContainerInstance,
): Promise<HandlerResult> {
  const number = typeof port === 'number' ? port : spec.ports?.find(({ name }) => name === port)?.containerPort
  if (number === undefined) return { failure: `port "${port}" not found` }
  const handler = host.ports.get(number)
  if (!handler || !('fetch' in handler)) return 'unhandled'
  const headers = httpHeaders.map(({ name, value }): [string, string] => [name, value])
  const response = await handler.fetch(
    new Request(`http://localhost:${number}/${path.replace(/^\//, '')}`, { headers }),
  )
  response.body?.cancel().catch(() => {})
  return response.status < 400 ? 'success' : { failure: `HTTP probe failed with statuscode: ${response.status}` }
}
