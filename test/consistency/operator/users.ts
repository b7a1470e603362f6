import { type KubeClient, type KubeObject, type ResourceClient, isNotFound } from '@freshread/client'
import type { Checker } from './checker.ts'

const WEBSITES = 32

/** Creates, changes or deletes one Website. Names are reused, so a deleted Website is often recreated. */
export async function changeWebsite(admin: KubeClient, checker: Checker, random: () => number): Promise<void> {
  const name = `site-${Math.floor(random() * WEBSITES)}`
  const shouldDelete = random() < 0.3
  // No node exists, so only a Website without replicas becomes ready and records an Event.
  const spec = { image: `web:${Math.floor(random() * 1e9)}`, replicas: random() < 0.2 ? 1 : 0 }
  const websites = websitesOf(admin)
  const listings = admin.resource('v1', 'configmaps', { namespace: 'kube-public' })
  const limits = { timeoutMs: 5000 }
  const read = { ...limits, consistent: true }

  if (await exists(websites.get(name, read))) {
    await (shouldDelete ? websites.delete(name, limits) : websites.patch(name, { spec }, 'merge', limits))
    return
  }
  // The Website is gone, and nothing else recreates it. Its finalizer must therefore have deleted its ConfigMap.
  if (await exists(listings.get(`website.sites.${name}`, read))) checker.violate(`the clean-up of ${name} was skipped`)
  await websites.create({ metadata: { name }, spec }, limits)
}

/**
 * Creates Websites with timing annotations for variant.ts, calls `use`, and deletes them. Simulated users leave them
 * alone.
 */
export async function withWebsites(
  admin: KubeClient,
  count: number,
  times: { readonly 'slow-until': number } | { readonly 'block-until': number },
  use: (names: readonly string[]) => Promise<void>,
): Promise<void> {
  const websites = websitesOf(admin)
  const annotations = Object.fromEntries(Object.entries(times).map(([name, time]) => [name, String(time)]))
  const website = { metadata: { generateName: 'fault-', annotations }, spec: { image: 'web', replicas: 0 } }
  const created = await Promise.all(Array.from({ length: count }, () => websites.create(website)))
  const names = created.map(({ metadata }) => metadata!.name!)
  await use(names)
  await Promise.all(names.map((name) => websites.delete(name)))
}

function websitesOf(admin: KubeClient): ResourceClient<KubeObject & { spec: object }> {
  return admin.resource<KubeObject & { spec: object }>('example.com/v1', 'websites', { namespace: 'sites' })
}

export async function exists(read: Promise<unknown>): Promise<boolean> {
  try {
    await read
    return true
  } catch (error) {
    if (isNotFound(error)) return false
    throw error
  }
}
