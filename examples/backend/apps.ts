// The actions of a small hosting platform. An app is a Deployment, with one PersistentVolumeClaim for each volume.
import { FreshReadSession, makeApi } from '@freshread/client/client-node'
import { ApiException, AppsV1Api, CoreV1Api } from '@kubernetes/client-node'
import type { KubeConfig, V1Deployment, V1PersistentVolumeClaim } from '@kubernetes/client-node'

const namespace = 'default'
const APP_LABEL = 'platform.example.com/app'

export interface Release {
  readonly image: string
  /** The app's volumes, which are mounted below `/data`. A deploy deletes any other volume of the app. */
  readonly volumes: readonly string[]
}

/** Each action is safe to repeat, so a user can complete one that has failed halfway. */
export interface Apps {
  /** @param signal cancels the deploy, unless that has begun to write */
  deploy(name: string, release: Release, signal?: AbortSignal): Promise<void>
  stop(name: string): Promise<void>
  delete(name: string): Promise<void>
}

export function createApps(kubeConfig: KubeConfig, session: FreshReadSession = new FreshReadSession()): Apps {
  const apps = makeApi(kubeConfig, AppsV1Api, session)
  const core = makeApi(kubeConfig, CoreV1Api, session)

  async function find(name: string): Promise<V1Deployment | undefined> {
    checkName(name)
    const found = await apps.readNamespacedDeployment({ namespace, name }).catch(ignoreNotFound)
    if (found && found.metadata?.labels?.[APP_LABEL] !== name) {
      throw new Error(`The Deployment ${name} does not belong to this platform; choose another name`)
    }
    return found
  }

  async function claimsOf(name: string): Promise<V1PersistentVolumeClaim[]> {
    return (await core.listNamespacedPersistentVolumeClaim({ namespace, labelSelector: `${APP_LABEL}=${name}` })).items
  }

  async function deleteClaim({ metadata }: V1PersistentVolumeClaim): Promise<void> {
    const body = { preconditions: { uid: metadata!.uid! } }
    await core.deleteNamespacedPersistentVolumeClaim({ namespace, name: metadata!.name!, body }).catch(ignoreNotFound)
  }

  return {
    async deploy(name, release, signal) {
      release.volumes.forEach(checkName)
      const current = await find(name)
      const claims = await claimsOf(name)
      // An abort after the first write would leave half a deploy.
      signal?.throwIfAborted()
      const wanted = release.volumes.map((volume) => claimName(name, volume))
      for (const claim of wanted) {
        const existing = claims.find(({ metadata }) => metadata?.name === claim)
        if (existing?.metadata?.deletionTimestamp)
          throw new Error(`${claim} is still being deleted; deploy again later`)
        if (!existing) await core.createNamespacedPersistentVolumeClaim({ namespace, body: claimFor(name, claim) })
      }
      const body = deploymentFor(name, release)
      if (current) {
        // The uid protects another object of that name. A resourceVersion would conflict with each status update.
        body.metadata!.uid = current.metadata!.uid!
        await apps.replaceNamespacedDeployment({ namespace, name, body })
      } else await apps.createNamespacedDeployment({ namespace, body })
      for (const claim of claims) if (!wanted.includes(claim.metadata!.name!)) await deleteClaim(claim)
    },

    async stop(name) {
      const current = await find(name)
      if (!current) throw new Error(`There is no app named ${name}; deploy it first`)
      const body = { metadata: { name, uid: current.metadata!.uid! }, spec: { replicas: 0 } }
      await apps.replaceNamespacedDeploymentScale({ namespace, name, body })
    },

    async delete(name) {
      const current = await find(name)
      const claims = await claimsOf(name)
      if (current) {
        const body = { preconditions: { uid: current.metadata!.uid! } }
        await apps.deleteNamespacedDeployment({ namespace, name, body }).catch(ignoreNotFound)
      }
      for (const claim of claims) await deleteClaim(claim)
    },
  }
}

/** Names go into URLs and selectors, where an empty name or a comma would select other objects. */
function checkName(name: string): void {
  if (typeof name !== 'string' || !/^[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name)) {
    throw new TypeError(`Invalid name ${JSON.stringify(name)}: use lower-case letters, digits and hyphens`)
  }
}

function ignoreNotFound(error: unknown): undefined {
  if (!(error instanceof ApiException && error.code === 404)) throw error
}

/** Names have no dots, so two apps cannot share a claim. */
function claimName(app: string, volume: string): string {
  return `${app}.${volume}`
}

function claimFor(app: string, name: string): V1PersistentVolumeClaim {
  return {
    metadata: { name, labels: { [APP_LABEL]: app } },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  }
}

function deploymentFor(name: string, { image, volumes }: Release): V1Deployment {
  const labels = { [APP_LABEL]: name }
  const volumeMounts = volumes.map((volume) => ({ name: volume, mountPath: `/data/${volume}` }))
  const spec = {
    containers: [{ name: 'app', image, volumeMounts }],
    volumes: volumes.map((volume) => ({ name: volume, persistentVolumeClaim: { claimName: claimName(name, volume) } })),
  }
  return {
    metadata: { name, labels },
    spec: {
      replicas: 1,
      // Only one node can mount a volume, so the old pod must end before the new one starts.
      strategy: { type: 'Recreate' },
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec },
    },
  }
}
