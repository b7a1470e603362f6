import type { Container } from '../framework/objects.ts'
import type { ContainerRole } from './container-types.ts'
import { commandGuess, imageRemedy, mayGuess, type Guess } from './guesses.ts'
import type { ContainerInstance } from './runtime/container-instance.ts'
import { runFunction, type Process, type Program, type UnknownCommandHandler } from './runtime/process.ts'
import { EXIT_NOT_FOUND, EXIT_TERMINATED, whenAborted } from './runtime/signals.ts'
import type { Sandbox } from './sandbox.ts'

const succeed: Program = async () => 0

/**
 * Whether to skip the container's command, probes and hooks. `chart` mode skips them unless the image has a `run`
 * function.
 */
export function isSkipped({ context, images }: Sandbox, { image = '' }: Container): boolean {
  return context.options.mode === 'chart' && !images.find(image).run
}

/**
 * Starts the container's main process. This is the image's `run` function if it has one, or else the container's
 * command. Without either, a placeholder stands in for the real image's program.
 */
export function startMainProcess(
  sandbox: Sandbox,
  instance: ContainerInstance,
  role: ContainerRole,
  command: readonly string[],
): void {
  const { pod, images } = sandbox
  const { spec, host } = instance
  const isJob = role === 'app' && (pod.metadata.ownerReferences ?? []).some(({ kind }) => kind === 'Job')
  const shouldExit = role === 'init' || (role === 'app' && pod.spec.restartPolicy !== 'Always')
  const assumesSuccess = isJob || role === 'init'

  const idle: Program = async ({ signal }) => {
    instance.isPlaceholder = true
    await whenAborted(signal)
    // Normally exit with 0, like a server that shuts down cleanly. Exit with 143 in a Job or in a pod that a test
    // marked as Failed, because the container must not appear to have succeeded there.
    return isJob || sandbox.pod.status.phase === 'Failed' ? EXIT_TERMINATED : 0
  }

  // Called when strict mode forbids assuming the outcome of a command that is not simulated. It kills the whole
  // container, because a script could ignore the exit code of a single command.
  const refuse = ({ containerLog }: Process, { problem }: Guess): number => {
    containerLog.write(`${problem}\n`)
    instance.kill(EXIT_NOT_FOUND)
    return EXIT_NOT_FOUND
  }

  const onUnknownCommand: UnknownCommandHandler = async (process, gap) => {
    // If the container has `args` but no `command`, the first argument need not be a command. A real container passes
    // `args` to the image's entry point.
    const isEntryPoint = !spec.command && process.command === command && !gap
    if (isEntryPoint && !shouldExit) return idle(process)
    // A ConfigMap's or Secret's files are known, so the real container would lack this one too.
    const path = gap && 'missingScript' in gap ? gap.missingScript : (process.command[0] ?? '')
    if (!isEntryPoint && path.includes('/') && process.fs.groupOf(path) !== undefined && !process.fs.exists(path)) {
      process.stderr.write(`sh: ${path}: not found\n`)
      return EXIT_NOT_FOUND
    }
    const assumption = assumesSuccess ? 'it succeeds' : 'it runs until stopped'
    const guess = isEntryPoint
      ? { problem: "the image's entry point is not simulated", assumption, remedy: imageRemedy(spec, '() => 0') }
      : commandGuess(spec, process.command[0] ?? '', assumption, gap)
    if (mayGuess(sandbox, guess, spec)) return assumesSuccess ? 0 : idle(process)
    return refuse(process, guess)
  }

  const idleInJob: Program = async (process) => {
    const guess = {
      problem: `image "${spec.image}" has no command or function, so its Job never finishes`,
      assumption: 'it runs until stopped',
      remedy: `${imageRemedy(spec, '() => 0')}. To keep it running, register {} instead`,
    }
    return mayGuess(sandbox, guess, spec) ? idle(process) : refuse(process, guess)
  }

  const { run } = host.image
  const hasCommand = command.length > 0 || spec.stdin
  images.warnIfMissing(host.identity.image)
  if (run) instance.start((process) => runFunction(run, process), command, onUnknownCommand)
  else if (isSkipped(sandbox, spec)) instance.start(shouldExit ? succeed : idle, command, onUnknownCommand)
  else if (hasCommand) instance.start(host.spawn, command.length > 0 ? command : ['sh'], onUnknownCommand)
  else if (isJob && !images.has(host.identity.image)) instance.start(idleInJob, command, onUnknownCommand)
  else instance.start(role === 'init' ? succeed : idle, command, onUnknownCommand)
}
