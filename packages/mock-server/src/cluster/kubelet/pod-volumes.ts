import { messageOf, monotonicNow } from '@freshread/core/apiserver'
import { ignoreStatus } from '../framework/errors.ts'
import type { Container, PodSpec } from '../framework/objects.ts'
import { downwardValue } from './downward-api.ts'
import { expandVariables } from './environment.ts'
import { mayGuess } from './guesses.ts'
import { toBytes } from './runtime/bytes.ts'
import type { Mount } from './runtime/file-system.ts'
import { DIRECTORY, Volume, normalizePath } from './runtime/volume.ts'
import type { Sandbox } from './sandbox.ts'

type VolumeSpec = NonNullable<PodSpec['volumes']>[number]
type Projection = NonNullable<NonNullable<VolumeSpec['projected']>['sources']>[number]
type TokenProjection = NonNullable<Projection['serviceAccountToken']>

interface ProjectedFile {
  readonly path: string
  readonly data: Uint8Array
  readonly mode?: number | undefined
  readonly user?: number | undefined
}

/** The kubelet refreshes a token after this fraction of its lifetime. */
const TOKEN_REFRESH_RATIO = 0.8

const SIMULATED_SOURCES = new Set([
  'configMap',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'hostPath',
  'persistentVolumeClaim',
  'projected',
  'secret',
  'serviceAccountToken',
])

/** The volumes of one pod. All of them are in memory, including `hostPath`. */
export class PodVolumes {
  readonly #sandbox: Sandbox
  readonly #volumes = new Map<string, Volume>()
  readonly #errors = new Map<string, string>()
  readonly #tokens = new Map<string, { readonly token: string; readonly refreshAt: number }>()

  constructor(sandbox: Sandbox) {
    this.#sandbox = sandbox
  }

  /** The mount error of the first volume that is not available, if any. */
  get error(): string | undefined {
    return [...this.#errors].find(([name]) => !this.#volumes.has(name))?.[1]
  }

  /** Sets up the volumes that containers mount, and updates projected files. Returns whether all are available. */
  sync(): boolean {
    const { pod, events } = this.#sandbox
    const specs = mountedVolumes(pod.spec)
    for (const spec of specs) {
      try {
        this.#volumes.set(spec.name, this.#setUp(spec))
        this.#errors.delete(spec.name)
      } catch (error) {
        const message = `MountVolume.SetUp failed for volume "${spec.name}" : ${messageOf(error)}`
        if (this.#errors.get(spec.name) !== message) events.warning(pod, 'FailedMount', message)
        this.#errors.set(spec.name, message)
      }
    }
    return specs.every(({ name }) => this.#volumes.has(name))
  }

  /** Requests missing or expiring service account tokens for the next `sync()`. Returns the time of the next refresh. */
  async refreshTokens(): Promise<number> {
    const { pod, context } = this.#sandbox
    for (const spec of mountedVolumes(pod.spec)) {
      for (const { serviceAccountToken: source } of projectionsOf(spec) ?? []) {
        const key = `${spec.name}/${source?.path}`
        const now = monotonicNow(context.clock)
        if (!source || now < (this.#tokens.get(key)?.refreshAt ?? now)) continue
        const refreshAt = now + (source.expirationSeconds ?? 3600) * 1000 * TOKEN_REFRESH_RATIO
        this.#tokens.set(key, { token: await this.#requestToken(source), refreshAt })
      }
    }
    return Math.min(...[...this.#tokens.values()].map(({ refreshAt }) => refreshAt))
  }

  mountsOf(container: Container, variables: ReadonlyMap<string, string>): Mount[] {
    return (container.volumeMounts ?? []).map(({ name, mountPath, readOnly = false, ...mount }) => {
      const spec = this.#sandbox.pod.spec.volumes!.find((volume) => volume.name === name)!
      const isProjected = projectionsOf(spec) !== undefined
      const subPath =
        normalizePath(spec.hostPath?.path ?? '') +
        normalizePath(mount.subPath || expandVariables(mount.subPathExpr ?? '', variables))
      const shared = this.#volumes.get(name)!
      // In Kubernetes, a subPath mount of projected files does not receive updates, so mount a copy of the volume.
      const volume = isProjected && subPath ? shared.clone() : shared
      const isFile = spec.hostPath?.type?.startsWith('File')
      if (!volume.get(subPath))
        volume.set(subPath, isFile ? { type: 'file', mode: 0o644, data: toBytes('') } : DIRECTORY)
      return {
        path: normalizePath(mountPath),
        volume,
        subPath,
        groupId: isProjected ? (this.#sandbox.pod.spec.securityContext?.fsGroup ?? 0) : undefined,
        readOnly: readOnly || isProjected || spec.persistentVolumeClaim?.readOnly === true,
      }
    })
  }

  #setUp(spec: VolumeSpec): Volume {
    const existing = this.#volumes.get(spec.name)
    if (!existing) this.#checkSources(spec)
    if (spec.hostPath) return this.#sandbox.disk
    if (spec.persistentVolumeClaim) return existing ?? this.#claimedVolume(spec.persistentVolumeClaim.claimName)
    const volume = existing ?? new Volume()
    const files = projectionsOf(spec)?.flatMap((projection) => this.#project(spec.name, projection))
    if (!files) return volume
    const { defaultMode = 0o644, defaultUser = 0 } =
      spec.configMap ?? spec.secret ?? spec.downwardAPI ?? spec.projected ?? {}
    volume.delete('')
    for (const { path, data, mode = defaultMode, user = defaultUser } of files)
      volume.set(normalizePath(path), { type: 'file', mode, data, ownerId: user })
    return volume
  }

  #checkSources({ name, ...source }: VolumeSpec): void {
    for (const type of [source, ...(source.projected?.sources ?? [])].flatMap(Object.keys)) {
      if (SIMULATED_SOURCES.has(type)) continue
      const problem = `the ${type} source of volume "${name}" is not simulated`
      const remedy = 'To provide its files, use a ConfigMap or Secret in this test'
      if (!mayGuess(this.#sandbox, { problem, assumption: 'it is empty', remedy })) throw new Error(problem)
    }
  }

  #claimedVolume(name: string): Volume {
    const { references, persistentVolumes } = this.#sandbox
    const { volumeName } = references.get('persistentvolumeclaims', { name })!.spec
    if (!volumeName) throw new Error('PVC is not bound')
    return persistentVolumes.getOrInsertComputed(volumeName, () => new Volume())
  }

  #project(volume: string, { configMap, secret, downwardAPI, serviceAccountToken }: Projection): ProjectedFile[] {
    const { references } = this.#sandbox
    if (configMap)
      return selectKeys(references.configMapFiles(configMap), configMap, (key) =>
        references.reportMissing('configmaps', configMap.name, `configmap references non-existent config key: ${key}`),
      )
    if (secret)
      return selectKeys(references.secretFiles(secret), secret, (key) =>
        references.reportMissing('secrets', secret.name, `references non-existent secret key: ${key}`),
      )
    if (serviceAccountToken) {
      const { path } = serviceAccountToken
      return [{ path, data: toBytes(this.#tokens.get(`${volume}/${path}`)?.token ?? '') }]
    }
    return (downwardAPI?.items ?? []).map((item) => ({ ...item, data: toBytes(downwardValue(this.#sandbox, item)) }))
  }

  /**
   * Requests a token that is bound to the pod. Returns an empty string if the ServiceAccount is gone or the server
   * issues no tokens.
   */
  async #requestToken({ audience, expirationSeconds }: TokenProjection): Promise<string> {
    const { context, pod, namespace } = this.#sandbox
    const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name: pod.metadata.name, uid: pod.metadata.uid }
    const response = await context.client
      .request<{ status: { token: string } }>({
        method: 'POST',
        path: `/api/v1/namespaces/${namespace}/serviceaccounts/${pod.spec.serviceAccountName ?? 'default'}/token`,
        body: { spec: { audiences: audience ? [audience] : [], expirationSeconds, boundObjectRef } },
      })
      .catch(ignoreStatus(403, 404))
    return response?.status.token ?? ''
  }
}

function mountedVolumes({
  volumes = [],
  containers,
  initContainers = [],
  ephemeralContainers = [],
}: PodSpec): VolumeSpec[] {
  const mounts = [...containers, ...initContainers, ...ephemeralContainers].flatMap(
    ({ volumeMounts = [] }) => volumeMounts,
  )
  return volumes.filter(({ name }) => mounts.some((mount) => mount.name === name))
}

/** Returns the sources of a ConfigMap, Secret, downward API or projected volume, and `undefined` for other volumes. */
function projectionsOf({ configMap, secret, downwardAPI, projected }: VolumeSpec): Projection[] | undefined {
  if (configMap) return [{ configMap }]
  if (secret) return [{ secret: { ...secret, name: secret.secretName ?? '' } }]
  if (downwardAPI) return [{ downwardAPI }]
  return projected && (projected.sources ?? [])
}

function selectKeys(
  values: Map<string, Uint8Array>,
  { items, optional }: NonNullable<Projection['secret']>,
  onMissing: (key: string) => void,
): ProjectedFile[] {
  if (!items?.length) return [...values].map(([path, data]) => ({ path, data }))
  return items.flatMap(({ key, path, mode, user }) => {
    const data = values.get(key)
    if (!data && !optional) onMissing(key)
    return data ? [{ path, data, mode, user }] : []
  })
}
