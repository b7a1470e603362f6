import { FakeClock } from '@freshread/core/testing'
import type { ImageDefinition } from '../src/cluster/kubelet/container-api.ts'
import { toText } from '../src/cluster/kubelet/runtime/bytes.ts'
import { ContainerInstance } from '../src/cluster/kubelet/runtime/container-instance.ts'
import type { FileSystem } from '../src/cluster/kubelet/runtime/file-system.ts'
import type { Pipe } from '../src/cluster/kubelet/runtime/pipe.ts'
import { Ports } from '../src/cluster/kubelet/runtime/ports.ts'
import type { ProcessHost } from '../src/cluster/kubelet/runtime/process.ts'
import { createFileSystem } from '../src/cluster/kubelet/runtime/root-file-system.ts'
import { runCommand } from '../src/cluster/kubelet/shell/run-command.ts'
import { concatBytes } from '../src/lib/concat-bytes.ts'

interface Execution {
  readonly exitCode: Promise<number>
  readonly bytes: () => Uint8Array
  readonly stdout: () => string
  readonly stderr: () => string
  readonly disconnect: () => void
}

interface TestContainer {
  readonly clock: FakeClock
  readonly fs: FileSystem
  readonly instance: ContainerInstance
  readonly exec: (script: string, stdin?: Pipe, tty?: boolean) => Execution
  readonly warnings: readonly string[]
}

/** A container without a cluster. `exec` runs a script with `shell -c`, and `warnings` collects the guesses. */
export function createContainer(image: ImageDefinition = {}, shell = 'sh'): TestContainer {
  const warnings: string[] = []
  const clock = new FakeClock()
  const spec = { name: 'app', workingDir: '/work' }
  const fs = createFileSystem(spec, image, { hostname: 'web' }, [])
  const host: ProcessHost = {
    identity: {
      pod: { name: 'web', namespace: 'default', uid: '1', nodeName: 'node-1' },
      name: 'app',
      image: 'app',
      restartCount: 0,
    },
    image,
    clock,
    userId: 0,
    groupIds: [0],
    mayGuess: ({ problem }) => warnings.push(problem) > 0,
    startedAt: clock.now(),
    ports: new Ports(),
    setReady: () => {},
    track: (work) => work,
    spawn: runCommand,
  }
  const instance = new ContainerInstance({ spec, host, fs, env: { HOME: '/root' } })
  const exec = (script: string, stdin?: Pipe, tty = false) => {
    const [out, err] = [[] as Uint8Array[], [] as Uint8Array[]]
    const client = new AbortController()
    return {
      exitCode: instance.exec([shell, '-c', script], {
        stdin,
        stdout: (data) => out.push(data),
        stderr: (data) => err.push(data),
        tty,
        signal: client.signal,
      }),
      bytes: () => concatBytes(out),
      stdout: () => toText(concatBytes(out)),
      stderr: () => toText(concatBytes(err)),
      disconnect: () => client.abort(),
    }
  }
  return { clock, fs, instance, exec, warnings }
}
