import { type KubeClient, type KubeObject, findCondition, isNotFound } from '@freshread/client'

/** The operator that must act, or the garbage collector. */
export type Actor = 'guide' | 'variant' | 'collector'

export interface Difference {
  readonly actor: Actor
  /** Describes the pending work. The text is stable, so it also identifies the work across polls. */
  readonly subject: string
}

/** Reads the cluster, and returns the work that is still pending. Its four lists are not an atomic snapshot. */
export async function findDifferences(admin: KubeClient): Promise<Difference[]> {
  const list = async <T extends KubeObject>(
    apiVersion: string,
    resource: string,
    namespace = 'sites',
  ): Promise<T[]> => {
    const objects = admin.resource<T>(apiVersion, resource, { namespace })
    return (await objects.list({ consistent: true, timeoutMs: 10_000 }).all()).items
  }
  const [websites, listings, deployments, secrets] = await Promise.all([
    list<KubeObject & { spec: { image: string } }>('example.com/v1', 'websites').catch((error: unknown) => {
      if (isNotFound(error)) return []
      throw error
    }),
    list<KubeObject & { data: { image: string } }>('v1', 'configmaps', 'kube-public'),
    list<KubeObject & { spec: { template: { spec: { containers: { image: string }[] } } } }>('apps/v1', 'deployments'),
    list('v1', 'secrets'),
  ])
  const differences: Difference[] = []
  const expect = (isDone: boolean, actor: Actor, subject: string): void => {
    if (!isDone) differences.push({ actor, subject })
  }
  for (const website of websites) {
    const { name, uid, generation, deletionTimestamp } = website.metadata!
    const { image } = website.spec
    expect(!deletionTimestamp, 'guide', `the clean-up of ${name}`)
    if (deletionTimestamp) continue
    const listing = listings.find(({ metadata }) => metadata?.name === `website.sites.${name}`)
    const deployment = deployments.find((child) => ownerOf(child) === uid)
    const [revision, ...others] = secrets.filter((child) => ownerOf(child) === uid)
    const isCurrent = revision?.metadata?.labels?.['generation'] === String(generation)
    expect(listing?.data.image === image, 'guide', `the listing of ${name}`)
    expect(deployment?.spec.template.spec.containers[0]?.image === image, 'guide', `the Deployment of ${name}`)
    expect(findCondition(website, 'Ready')?.observedGeneration === generation, 'guide', `the status of ${name}`)
    expect(isCurrent && others.length === 0, 'variant', `the one Secret of ${name}`)
  }
  for (const { metadata: { name = '' } = {} } of listings) {
    const isOrphan = name.startsWith('website.') && !websites.some((one) => name.endsWith(`.${one.metadata?.name}`))
    expect(!isOrphan, 'guide', `the removal of ${name}`)
  }
  for (const child of [...deployments, ...secrets]) {
    const hasOwner = websites.some(({ metadata }) => metadata?.uid === ownerOf(child))
    expect(hasOwner, 'collector', `the removal of ${child.metadata?.name}`)
  }
  return differences
}

function ownerOf({ metadata }: KubeObject): string | undefined {
  return metadata?.ownerReferences?.[0]?.uid
}
