import type { AuditContext } from '../../audit/audit-context.ts'
import type { Fields } from '../../resources/fields.ts'

/** Identifies one call of a mutating webhook in the audit log. */
export interface MutatingCall {
  readonly configuration: string
  readonly webhook: string
  /** 0 for the first call, 1 for a reinvocation. */
  readonly round: number
  /** The webhook's position in the combined list of webhooks from all configurations. */
  readonly index: number
}

/** Adds an audit annotation for a failed call that was ignored because of `failurePolicy: Ignore`. */
export function annotateFailedOpen(
  audit: AuditContext | undefined,
  kind: 'mutation' | 'validating',
  { webhook, round, index }: Omit<MutatingCall, 'configuration'>,
): void {
  audit?.annotate(`failed-open.${kind}.webhook.admission.k8s.io/round_${round}_index_${index}`, webhook)
}

/**
 * Adds the audit annotations for a call of a mutating webhook
 * (`apiserver: pkg/admission/plugin/webhook/mutating: webhookAnnotator`).
 *
 * @param patch empty or undefined if the webhook returned no patch
 */
export function annotateMutation(
  audit: AuditContext | undefined,
  { configuration, webhook, round, index }: MutatingCall,
  { mutated, patch = [] }: { readonly mutated: boolean; readonly patch?: readonly Fields[] | undefined },
): void {
  const place = `webhook.admission.k8s.io/round_${round}_index_${index}`
  audit?.annotate(`mutation.${place}`, JSON.stringify({ configuration, webhook, mutated }))
  if (patch.length === 0 || audit?.keeps('Request') !== true) return
  audit.annotate(`patch.${place}`, JSON.stringify({ configuration, webhook, patch, patchType: 'JSONPatch' }))
}
