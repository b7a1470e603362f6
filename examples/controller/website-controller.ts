import {
  Controller,
  EventRecorder,
  type KubeCache,
  type KubeClient,
  generationChanged,
  isNotFound,
  setCondition,
  setControllerReference,
  withFinalizer,
} from '@freshread/client'
import type { Deployment } from '@freshread/client/types'
import type { WebsiteV1 } from './crds.ts'
import { MANAGER, deploymentOf, listingOf } from './manifests.ts'

/** Runs a Deployment for each Website, and lists the Website in the namespace kube-public. */
export function websiteController(kube: KubeClient, cache: KubeCache): Controller<WebsiteV1> {
  const websites = kube.resource('example.com/v1', 'websites')
  const deployments = kube.resource('apps/v1', 'deployments')
  const listings = kube.resource('v1', 'configmaps', { namespace: 'kube-public' })
  const events = new EventRecorder(kube, { component: MANAGER })

  const reconcile = withFinalizer(websites, 'example.com/listing', {
    async apply(website, { signal }) {
      const options = { fieldManager: MANAGER, force: true, signal }
      await listings.apply(listingOf(website), options)
      const deployment = await deployments.apply(setControllerReference(website, deploymentOf(website)), options)

      const readyReplicas = deployment.status?.readyReplicas ?? 0
      const isReady = isRolledOut(deployment)
      const hasChanged = setCondition(website, {
        type: 'Ready',
        status: isReady ? 'True' : 'False',
        reason: isReady ? 'Available' : 'RollingOut',
        message: `${readyReplicas} of ${website.spec.replicas} pods are ready`,
        observedGeneration: website.metadata?.generation,
      })
      if (!hasChanged) return
      await websites.status.apply(website, options)
      if (isReady) events.normal(website, 'Available', `Serving ${website.spec.image}`)
    },

    // The garbage collector deletes the Deployment, but an owner reference cannot reach into another namespace.
    async cleanup(website, { signal }) {
      await listings.delete(listingOf(website).metadata.name, { signal }).catch((error: unknown) => {
        if (!isNotFound(error)) throw error
      })
    },
  })

  const owned = cache.of(deployments, { labelSelector: `app.kubernetes.io/managed-by=${MANAGER}` })
  return new Controller({ for: cache.of(websites), predicate: generationChanged, reconcile }).owns(owned)
}

function isRolledOut({ metadata, spec, status }: Deployment): boolean {
  const counts = [status?.replicas, status?.updatedReplicas, status?.readyReplicas]
  return status?.observedGeneration === metadata?.generation && counts.every((count = 0) => count === spec.replicas)
}
