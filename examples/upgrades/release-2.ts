import { admissionWebhook, defineResource } from '@freshread/client/extension'
import { names, v1, v2 } from './schemas.ts'

export const Volume = defineResource({
  ...names,
  storage: 'v1',
  versions: {
    v1: { spec: v1 },
    v2: {
      spec: v2,
      served: false,
      convert: {
        toStorage: ({ spec: { capacity, ...rest } }) => ({ spec: { ...rest, sizeGiB: capacity?.gibibytes } }),
        fromStorage: ({ spec: { sizeGiB, ...rest } }) => ({
          spec: { ...rest, capacity: sizeGiB === undefined ? undefined : { gibibytes: sizeGiB } },
        }),
      },
    },
  },
})
export const webhooks = [Volume.conversionWebhook, admissionWebhook({ for: Volume })]
