import type { Container } from '../framework/objects.ts'
import type { ContainerRole } from './container-types.ts'
import { expandVariables, resolveEnvironment } from './environment.ts'
import type { PodVolumes } from './pod-volumes.ts'
import { ContainerInstance } from './runtime/container-instance.ts'
import { runFunction, type ProcessHost, type Program } from './runtime/process.ts'
import { createFileSystem } from './runtime/root-file-system.ts'
import { EXIT_TERMINATED, whenAborted } from './runtime/signals.ts'
import { formatPod, type Sandbox } from './sandbox.ts'

interface StartOptions {
  readonly spec: Container
  readonly role: ContainerRole
  readonly restartCount: number
  readonly volumes: PodVolumes
  readonly setReady: (isReady: boolean) => void
}

const DEFAULT_ENV = { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/root' }
const MAX_HOSTNAME_LENGTH = 63

let shell: Promise<Program> | undefined

/** Loads the shell and its commands on first use. */
export function loadShell(): Promise<Program> {
  return (shell ??= import('./shell/run-command.ts').then(({ runCommand }) => runCommand))
}

/** @throws Error with the message for `CreateContainerConfigError` */
export function startContainer(sandbox: Sandbox, options: StartOptions): ContainerInstance {
  const { pod } = sandbox
  const { spec, role, volumes } = options
  const host = createProcessHost(sandbox, options)
  const variables = resolveEnvironment(sandbox, spec)
  const command = [...(spec.command ?? []), ...(spec.args ?? [])].map((word) => expandVariables(word, variables))
  const hostname = (pod.spec.hostname ?? pod.metadata.name).slice(0, MAX_HOSTNAME_LENGTH)
  const env = { ...DEFAULT_ENV, HOSTNAME: hostname, ...host.image.env, ...Object.fromEntries(variables) }
  const fs = createFileSystem(spec, host.image, hostname, volumes.mountsOf(spec, variables))
  const instance = new ContainerInstance({ spec, host, env, fs })

  const isJob = role === 'app' && (pod.metadata.ownerReferences ?? []).some(({ kind }) => kind === 'Job')
  sandbox.images.warnIfMissing(host.identity.image, isJob && command.length === 0 && !spec.stdin)
  // A server shuts down cleanly, but an interrupted Job must not count as a success.
  const idle: Program = ({ signal }) => whenAborted(signal).then(() => (isJob ? EXIT_TERMINATED : 0))
  const onUnknownCommand = isJob || role === 'init' ? succeed : idle
  const { run } = host.image
  if (run) instance.start((process) => runFunction(run, process), command, onUnknownCommand)
  else if (command.length > 0 || spec.stdin)
    instance.start(host.spawn, command.length > 0 ? command : ['sh'], onUnknownCommand)
  else instance.start(role === 'init' ? succeed : idle, command, onUnknownCommand)
  return instance
}

const succeed: Program = async () => 0

function createProcessHost(
  { context, pod, namespace, node, images, ports }: Sandbox,
  { spec, restartCount, setReady }: StartOptions,
): ProcessHost {
  const { name, image = '' } = spec
  const { runAsUser, runAsNonRoot } = { ...pod.spec.securityContext, ...spec.securityContext }
  if (runAsNonRoot && runAsUser === 0) {
    throw new Error(`container's runAsUser breaks non-root policy (pod: "${formatPod(pod)}", container: ${name})`)
  }
  const podIdentity = { name: pod.metadata.name, namespace, uid: pod.metadata.uid, nodeName: node.metadata.name }
  const track: ProcessHost['track'] = (work) => {
    context.track(
      `container ${name} of pod ${namespace}/${podIdentity.name}`,
      work.catch(() => {}),
    )
    return work
  }
  return {
    identity: { pod: podIdentity, name, image, restartCount },
    image: images.find(image),
    userId: runAsUser ?? 0,
    startedAt: context.clock.now(),
    clock: context.clock,
    ports,
    setReady,
    track,
    spawn: async (process) => (await track(loadShell()))(process),
  }
}
