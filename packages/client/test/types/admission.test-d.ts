// Checked by `pnpm check types`; nothing here runs.
import { expectTypeOf } from 'vitest'
import {
  type AdmissionContext,
  type AdmissionWebhookOptions,
  type Webhook,
  admissionWebhook,
} from '../../src/extension.ts'
import type { MutationContext } from '../../src/extension/webhooks/admission-options.ts'
import type { Deployment, Pod } from '../../src/types.ts'

const PODS = { apiVersion: 'v1', resource: 'pods' } as const

type Argument = Parameters<typeof admissionWebhook>[0]
type PodOptions = AdmissionWebhookOptions<typeof PODS>

export function wrapperPassesOptionsOn<Target extends Argument['for'], Subresource extends string | undefined>(
  options: AdmissionWebhookOptions<Target, Subresource>,
): Webhook[] {
  return [admissionWebhook(options), admissionWebhook<Target, Subresource>({ ...options, name: 'a.example.com' })]
}

export function mutateReceivesDeny(): void {
  admissionWebhook({ for: PODS, mutate: (_pod, { deny }) => deny('no') })
  admissionWebhook({ for: PODS, mutate: (_pod: Pod, { deny }: MutationContext<Pod>) => deny('no') })
  const argument: Argument = { for: PODS, mutate: (_object, { deny }) => deny('no') }
  admissionWebhook(argument)
  const options: PodOptions = {
    for: PODS,
    mutate: (_pod, { deny }) => deny('no'),
  }
  admissionWebhook(options)
  expectTypeOf<Parameters<NonNullable<Argument['mutate']>>[1]>().toHaveProperty('deny')
}

export function callChecksTheParametersOfMutate(): void {
  // @ts-expect-error The object is a pod.
  admissionWebhook({ for: PODS, mutate: (_deployment: Deployment) => {} })
  // @ts-expect-error The context has no such field.
  admissionWebhook({ for: PODS, mutate: (_pod, _context: { team: string }) => {} })
}

export function optionsCheckTheirFunctions(): void {
  // @ts-expect-error The object is a pod.
  void ({ for: PODS, mutate: (_deployment: Deployment) => {} } satisfies PodOptions)
  // @ts-expect-error The function must edit the object.
  void ({ for: PODS, mutate: (pod) => ({ ...pod }) } satisfies PodOptions)
  // @ts-expect-error Only mutate receives deny.
  void ({ for: PODS, validate: (_pod, _context: MutationContext<Pod>) => {} } satisfies PodOptions)
  void ({ for: PODS, validate: (_pod, _context: AdmissionContext<Pod>) => {} } satisfies PodOptions)
}
