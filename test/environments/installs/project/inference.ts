// Compiled together with the output of `freshread types`.
import { Informer, type KubeClient } from '@freshread/client'
import type { Deployment } from '@freshread/client/types'

export async function read(kube: KubeClient): Promise<[Deployment, Informer, ...string[]]> {
  const deployments = await kube.kind('apps/v1', 'Deployment')
  const deployment = await deployments.get('a')
  // @ts-expect-error timestamps are strings
  deployment.metadata?.creationTimestamp?.getTime()

  const websites = await kube.kind('example.com/v1', 'Website')
  const website = await websites.get('a')
  // @ts-expect-error replicas is a number
  website.spec.replicas = '1'
  const informer = new Informer(kube.resource('example.com/v1', 'websites'))
  return [deployment, informer, website.spec.image, ...informer.store.list().map(({ spec }) => spec.image)]
}
