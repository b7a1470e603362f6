import type { Container } from '../framework/objects.ts'
import type { ContainerRole } from './container-types.ts'
import { expandVariables, resolveEnvironment } from './environment.ts'
import { imageRemedy, mayGuess } from './guesses.ts'
import { isSkipped, startMainProcess } from './main-process.ts'
import type { PodVolumes } from './pod-volumes.ts'
import { resolvConf } from './resolv-conf.ts'
import { ContainerInstance } from './runtime/container-instance.ts'
import type { ProcessHost, Program } from './runtime/process.ts'
import { createFileSystem } from './runtime/root-file-system.ts'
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

/** @throws Error if the container's configuration is invalid. The caller reports it as `CreateContainerConfigError` */
export function startContainer(sandbox: Sandbox, options: StartOptions): ContainerInstance {
  const { pod } = sandbox
  const { spec, role, volumes } = options
  const host = createProcessHost(sandbox, options)
  const variables = resolveEnvironment(sandbox, spec)
  const command = [...(spec.command ?? []), ...(spec.args ?? [])].map((word) => expandVariables(word, variables))
  const hostname = (pod.spec.hostname ?? pod.metadata.name).slice(0, MAX_HOSTNAME_LENGTH)
  const env = { ...DEFAULT_ENV, HOSTNAME: hostname, ...host.image.env, ...Object.fromEntries(variables) }
  const network = { hostname, resolvConf: resolvConf(sandbox) }
  const fs = createFileSystem(spec, host.image, network, volumes.mountsOf(spec, variables), (path) =>
    host.mayGuess({
      topic: 'directories',
      problem: `directory ${path} does not exist`,
      assumption: 'the real image has it',
      remedy: imageRemedy(spec, `{ files: { "${path}/.keep": "" } }`),
    }),
  )
  const instance = new ContainerInstance({
    spec: isSkipped(sandbox, spec) ? withoutHandlers(spec) : spec,
    host,
    env,
    fs,
  })
  startMainProcess(sandbox, instance, role, command)
  return instance
}

function withoutHandlers(spec: Container): Container {
  const {
    startupProbe: _startup,
    readinessProbe: _readiness,
    livenessProbe: _liveness,
    lifecycle: _hooks,
    ...rest
  } = spec
  return rest
}

function createProcessHost(sandbox: Sandbox, { spec, restartCount, setReady }: StartOptions): ProcessHost {
  const { context, pod, namespace, node, images, ports } = sandbox
  const { name, image = '' } = spec
  const {
    runAsUser,
    runAsNonRoot,
    runAsGroup = 0,
    fsGroup = runAsGroup,
    supplementalGroups = [],
  } = { ...pod.spec.securityContext, ...spec.securityContext }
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
    groupIds: [...new Set([runAsGroup, fsGroup, ...supplementalGroups])],
    mayGuess: (guess) => mayGuess(sandbox, guess, spec),
    startedAt: context.clock.now(),
    clock: context.clock,
    ports,
    setReady,
    track,
    spawn: async (process) => (await track(loadShell()))(process),
  }
}
