import {
  Controller,
  EventRecorder,
  type KubeCache,
  type KubeClient,
  generationChanged,
  isKubeError,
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
      async function report(status: 'True' | 'False', reason: string, message: string): Promise<void> {
        const observedGeneration = website.metadata?.generation
        if (!setCondition(website, { type: 'Ready', status, reason, message, observedGeneration })) return
        await websites.status.apply(website, options)
        if (status === 'True') events.normal(website, reason, `Serving ${website.spec.image}`)
      }

      let deployment: Deployment
      try {
        // The Deployment comes first, so that the listing never announces an image that admission has denied.
        deployment = await deployments.apply(setControllerReference(website, deploymentOf(website)), options)
        await listings.apply(listingOf(website), options)
      } catch (error) {
        // Otherwise the Website would stay Ready, although its new spec never runs. Other errors pass with a retry.
        const isDenied = isKubeError(error) && [400, 403, 422].includes(error.code)
        if (isDenied) await report('False', 'ApplyFailed', error.status?.message ?? '')
        throw error
      }

      const message = `${deployment.status?.readyReplicas ?? 0} of ${website.spec.replicas} pods are ready`
      if (isRolledOut(deployment)) await report('True', 'Available', message)
      else await report('False', 'RollingOut', message)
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
