import { messageOf, onAbort } from '@freshread/core/apiserver'
import type { ProcessStreams } from '../../../apiserver/node-runtime.ts'
import type { Container } from '../../framework/objects.ts'
import type { ContainerOutput } from '../container-api.ts'
import { commandGuess, isShellFeature, type ShellGap } from '../guesses.ts'
import { toBytes, toText } from './bytes.ts'
import { CpuQuota } from './cpu-quota.ts'
import type { FileSystem } from './file-system.ts'
import { LogBuffer } from './log-buffer.ts'
import { Pipe } from './pipe.ts'
import type { Process, ProcessHost, Program, UnknownCommandHandler } from './process.ts'
import { terminationLogPath } from './root-file-system.ts'
import { EXIT_KILLED, EXIT_NOT_FOUND, raceAbort, whenAborted } from './signals.ts'
import { terminalInput, terminalOutput } from './terminal.ts'

interface InstanceConfig {
  readonly spec: Container
  readonly host: ProcessHost
  readonly env: Readonly<Record<string, string>>
  readonly fs: FileSystem
}

interface ContainerExit {
  readonly exitCode: number
  readonly reason: string
  readonly time: number
}

// The kubelet's limits for a termination message.
const MAX_MESSAGE_BYTES = 4096
const FALLBACK_LOG_BYTES = 2048
const FALLBACK_LOG_LINES = 80

/** One run of a container, from its start to its exit. A restart creates a new instance. */
export class ContainerInstance {
  readonly spec: Container
  readonly host: ProcessHost
  readonly log: LogBuffer = new LogBuffer()
  /**
   * Whether the container only idles, as a placeholder for the image's real program. If so, probes of its ports succeed
   * without a warning, because the real program might serve any port.
   */
  isPlaceholder = false
  readonly #config: InstanceConfig
  readonly #terminated = new AbortController()
  readonly #exited = new AbortController()
  readonly #stdin = new Pipe()
  readonly #attached = new Set<ProcessStreams>()
  #exit: ContainerExit | undefined

  constructor(config: InstanceConfig) {
    this.#config = config
    this.spec = config.spec
    this.host = config.host
    if (!this.spec.stdin) this.#stdin.end()
  }

  get exit(): ContainerExit | undefined {
    return this.#exit
  }

  /** Aborts when the container has exited. */
  get exited(): AbortSignal {
    return this.#exited.signal
  }

  start(main: Program, command: readonly string[], onUnknownCommand: UnknownCommandHandler): void {
    const process: Process = {
      ...this.#newProcess(this.spec.tty, (stream, data) => this.#emit(stream, data)),
      command,
      stdin: this.#stdin,
      signal: this.#terminated.signal,
      killed: this.exited,
      hangups: [],
      onUnknownCommand,
    }
    void runToExit(main, process).then((exitCode) => this.kill(exitCode))
  }

  /** Sends SIGTERM. */
  terminate(): void {
    this.#terminated.abort()
    this.#stdin.end()
  }

  /** Kills all of the container's processes and records its exit. Any later output is discarded. */
  kill(exitCode: number = EXIT_KILLED, reason: string = exitCode === 0 ? 'Completed' : 'Error'): void {
    if (this.#exit) return
    this.#exit = { exitCode, reason, time: this.host.clock.now() }
    this.log.close()
    this.terminate()
    this.#exited.abort()
  }

  /**
   * Runs an additional process in the container, and returns the exit code. Background jobs that the process starts
   * keep running after it exits.
   */
  async exec(
    command: readonly string[],
    client: ProcessStreams,
    onUnknownCommand: UnknownCommandHandler = notFound,
  ): Promise<number> {
    const controller = new AbortController()
    const { signal } = controller
    const hangup = new AbortController()
    const kill = (): void => {
      if (signal.aborted) return
      controller.abort()
      hangup.abort()
    }
    const stdin = new Pipe()
    const emit = (stream: 'stdout' | 'stderr', data: Uint8Array): void => {
      if (!signal.aborted) client[stream](data)
    }
    const process: Process = {
      ...this.#newProcess(client.tty, emit),
      command,
      stdin,
      signal,
      killed: signal,
      hangups: [hangup.signal],
      onUnknownCommand,
    }
    const subscriptions = [onAbort(this.exited, kill), onAbort(client.signal, kill)]
    void forwardInput(client, client.tty ? terminalInput(stdin, process.stdout, kill) : stdin).then(() => stdin.end())
    const exitCode = await raceAbort(runToExit(this.host.spawn, process), signal, EXIT_KILLED)
    for (const unsubscribe of subscriptions) unsubscribe()
    controller.abort()
    stdin.end()
    return exitCode
  }

  /** Connects a client to the main process, until the client disconnects or the container exits. */
  async attach(client: ProcessStreams): Promise<void> {
    const { tty, stdinOnce } = this.spec
    const echo = terminalOutput({ write: (data) => this.#emit('stdout', toBytes(data)) })
    const closeInput = (): void => {
      if (stdinOnce && client.stdin) this.#stdin.end()
    }
    this.#attached.add(client)
    void forwardInput(client, tty ? terminalInput(this.#stdin, echo, () => this.terminate()) : this.#stdin).then(
      closeInput,
    )
    await raceAbort(whenAborted(client.signal), this.exited, undefined)
    this.#attached.delete(client)
    closeInput()
  }

  terminationMessage(): string {
    const file = this.#config.fs.lstat(terminationLogPath(this.spec))
    const message = file?.type === 'file' ? toText(file.data.subarray(-MAX_MESSAGE_BYTES)) : ''
    const usesLog = this.spec.terminationMessagePolicy === 'FallbackToLogsOnError' && this.#exit?.exitCode !== 0
    return message || !usesLog ? message : toText(this.log.tail(FALLBACK_LOG_LINES).subarray(-FALLBACK_LOG_BYTES))
  }

  #newProcess(
    tty: boolean | undefined,
    emit: (stream: 'stdout' | 'stderr', data: Uint8Array) => void,
  ): Omit<Process, 'command' | 'stdin' | 'signal' | 'killed' | 'hangups' | 'onUnknownCommand'> {
    const { host, env, fs } = this.#config
    const output = (stream: 'stdout' | 'stderr'): ContainerOutput => ({
      write(data) {
        if (data.length !== 0) emit(stream, toBytes(data))
      },
    })
    const stdout = tty ? terminalOutput(output('stdout')) : output('stdout')
    return {
      host,
      env,
      fs,
      tty: tty ?? false,
      stdout,
      stderr: tty ? stdout : output('stderr'),
      containerLog: { write: (data) => this.#emit('stdout', toBytes(data)) },
      containerExited: this.exited,
      cpu: new CpuQuota(host.clock),
      depth: 0,
    }
  }

  #emit(stream: 'stdout' | 'stderr', data: Uint8Array): void {
    if (this.#exit) return
    this.log.append(data, this.host.clock.now())
    for (const client of this.#attached) client[stream](data)
  }
}

async function runToExit(program: Program, process: Process): Promise<number> {
  try {
    return await program(process)
  } catch (error) {
    process.stderr.write(`${messageOf(error)}\n`)
    return 1
  }
}

async function forwardInput({ stdin }: ProcessStreams, target: ContainerOutput): Promise<void> {
  try {
    for await (const chunk of stdin ?? []) target.write(chunk)
  } catch {
    // Stop forwarding, because the client has disconnected or the process has closed its stdin.
  }
}

async function notFound({ host, command: [name = ''], stderr }: Process, gap?: ShellGap): Promise<number> {
  // Warn only about an unsupported shell feature, which would work in a real container. An unknown program needs no
  // warning, because it might be missing from the real image too.
  if (gap ? 'unsupported' in gap : isShellFeature(name))
    host.mayGuess(commandGuess(host.identity, name, 'it exits with 127', gap))
  stderr.write(`sh: ${name}: not found\n`)
  return EXIT_NOT_FOUND
}
