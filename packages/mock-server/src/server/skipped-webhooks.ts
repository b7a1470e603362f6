import type { KubeObject } from '@freshread/core'
import { listAt } from '../apiserver/resources/fields.ts'
import type { Resource } from '../apiserver/resources/resource.ts'
import { printWarning } from '../lib/terminal.ts'

/**
 * Warns once if an admission webhook is configured on a server that calls no webhooks. Otherwise a test could pass although its
 * webhook never ran.
 */
export class SkippedWebhooks {
  #warned = false

  afterWrite(resource: Resource, object: KubeObject): void {
    if (this.#warned || !resource.builtIn || !configuresWebhook(resource, object)) return
    this.#warned = true
    printWarning(
      `freshread: ${resource.kind} ${object.metadata.name} configures a webhook, but webhooks are disabled and it ` +
        'will not be called. Enable them with the webhooks option, --call-webhooks or --webhook-service. ' +
        'Only the commands serve and run have these flags. For fetch handlers, use the webhookHandlers option.',
    )
  }
}

function configuresWebhook({ kind }: Resource, object: KubeObject): boolean {
  return kind.endsWith('WebhookConfiguration') && listAt(object, 'webhooks').length > 0
}
