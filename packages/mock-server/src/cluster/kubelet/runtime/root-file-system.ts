import type { Container } from '../../framework/objects.ts'
import type { ImageDefinition } from '../container-api.ts'
import { toBytes } from './bytes.ts'
import { FileSystem, type Mount } from './file-system.ts'
import { DIRECTORY, Volume, normalizePath, type FileEntry } from './volume.ts'

const DIRECTORIES = [
  '/bin',
  '/home',
  '/mnt',
  '/opt',
  '/root',
  '/run',
  '/tmp',
  '/usr/bin',
  '/usr/share',
  '/var/log',
  '/var/tmp',
]
/**
 * The directories in which images usually install software. A missing directory below them is assumed to exist in the
 * real image. A missing directory elsewhere causes an error, because it probably indicates a forgotten volume mount.
 */
const IMAGE_DIRECTORIES = /^\/(?:app|code|etc|home|opt|src|srv|usr|var)(?:\/|$)/
const EMPTY_FILE: FileEntry = { type: 'file', mode: 0o666, data: new Uint8Array() }

interface NetworkIdentity {
  readonly hostname: string
  readonly resolvConf?: string | undefined
}

/** The files of a new container: a minimal Linux tree, the image's files and the mounted volumes. */
export function createFileSystem(
  spec: Container,
  image: ImageDefinition,
  { hostname, resolvConf }: NetworkIdentity,
  volumeMounts: readonly Mount[],
  mayAssumeDirectory: (path: string) => boolean = () => true,
): FileSystem {
  const volume = new Volume()
  const cwd = normalizePath(spec.workingDir ?? '')
  const terminationLog = normalizePath(terminationLogPath(spec))
  for (const path of DIRECTORIES) volume.set(path, DIRECTORY)
  for (const path of ['/dev/null', terminationLog]) volume.set(path, EMPTY_FILE)
  const files = {
    '/etc/hostname': `${hostname}\n`,
    '/etc/hosts': '127.0.0.1\tlocalhost\n',
    ...(resolvConf !== undefined && { '/etc/resolv.conf': resolvConf }),
    ...image.files,
  }
  for (const [path, data] of Object.entries(files)) {
    volume.set(normalizePath(path), { type: 'file', mode: 0o644, data: toBytes(data), isModeUnknown: true })
  }
  const mounts: Mount[] = [
    {
      path: '',
      volume,
      subPath: '',
      readOnly: spec.securityContext?.readOnlyRootFilesystem ?? false,
      assumesDirectory: (path: string) => !image.files && IMAGE_DIRECTORIES.test(path) && mayAssumeDirectory(path),
    },
    { path: terminationLog, volume, subPath: terminationLog, readOnly: false },
    ...volumeMounts,
  ].sort((a, b) => a.path.length - b.path.length)
  // Create the working directory through writable copies of the mounts, because a container runtime creates it before
  // any mount becomes read-only.
  if (cwd)
    new FileSystem(
      mounts.map((mount) => ({ ...mount, readOnly: false, assumesDirectory: undefined })),
      '/',
    ).mkdir(cwd)
  return new FileSystem(mounts, cwd || '/')
}

export function terminationLogPath(spec: Container): string {
  return spec.terminationMessagePath ?? '/dev/termination-log'
}
