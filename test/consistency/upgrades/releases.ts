// Defines the operator releases from the upgrade guide, and further releases that change only the webhooks. This file
// must also run on FreshRead 0.1.0.
import {
  type OperatorManifest,
  type OperatorManifestsOptions,
  type Webhook,
  admissionWebhook,
  defineResource,
  operatorManifests,
} from '@freshread/client/extension'
import * as release0 from '../../../examples/upgrades/release-0.ts'
import * as release1 from '../../../examples/upgrades/release-1.ts'
import * as release2 from '../../../examples/upgrades/release-2.ts'
import * as release3 from '../../../examples/upgrades/release-3.ts'
import * as release4 from '../../../examples/upgrades/release-4.ts'
import { names, v2 } from '../../../examples/upgrades/schemas.ts'

interface Release {
  readonly Volume: NonNullable<OperatorManifestsOptions['resources']>[number]
  readonly webhooks: readonly Webhook[]
  readonly inactiveWebhooks?: OperatorManifestsOptions['inactiveWebhooks']
}

const { Volume } = release4
const label = admissionWebhook({
  for: Volume,
  mutate: ({ metadata }) => void (metadata.labels = { ...metadata.labels, mutated: 'yes' }),
})
/** These review only the objects with their label, so that the continuous writes do not call them. */
const selective = (['Fail', 'Ignore'] as const).map((policy) =>
  admissionWebhook({
    for: Volume,
    name: `${policy.toLowerCase()}.example.com`,
    failurePolicy: policy,
    objectSelector: { matchLabels: { policy } },
  }),
)
const RENAMED = 'sizes.example.com'
const inactiveWebhooks = { validating: [RENAMED] }

/** Each release is built on demand, because one of the `defineResource` calls logs a warning. */
export const RELEASES = {
  first: () => release0,
  field: () => release1,
  served() {
    const crd = structuredClone(release2.Volume.crd)
    for (const version of crd.spec.versions) version.served = true
    return { ...release2, Volume: { ...release2.Volume, crd } }
  },
  version: () => release2,
  storage: () => release3,
  unserved() {
    const Stub = defineResource({
      ...names,
      storage: 'v2',
      versions: { v1: { spec: v2, served: false }, v2: { spec: v2 } },
    })
    return { Volume: Stub, webhooks: [admissionWebhook({ for: Stub })] }
  },
  removal: () => release4,
  added: () => ({ Volume, webhooks: [...release4.webhooks, label], inactiveWebhooks }),
  renamed: () => ({ Volume, webhooks: [admissionWebhook({ for: Volume, name: RENAMED }), label] }),
  reverted: () => ({ ...release4, inactiveWebhooks }),
  premature: () => ({ Volume, webhooks: [...release4.webhooks, ...selective], inactiveWebhooks }),
} satisfies Record<string, () => Release>

export type ReleaseName = keyof typeof RELEASES

export function manifestsOf(name: ReleaseName): OperatorManifest[] {
  const { Volume: resource, ...options }: Release = RELEASES[name]()
  return operatorManifests({
    name: 'volumes',
    namespace: 'ops',
    createNamespace: true,
    image: name,
    resources: [resource],
    ...options,
  })
}
