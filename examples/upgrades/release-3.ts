import { admissionWebhook, defineResource } from '@freshread/client/extension'
import { names, v1, v2 } from './schemas.ts'

export const Volume = defineResource({
  ...names,
  storage: 'v2',
  versions: {
    v1: {
      spec: v1,
      deprecated: true,
      convert: {
        toStorage: ({ spec: { sizeGiB, ...rest } }) => ({
          spec: { ...rest, capacity: sizeGiB === undefined ? undefined : { gibibytes: sizeGiB } },
        }),
        fromStorage: ({ spec: { capacity, ...rest } }) => ({ spec: { ...rest, sizeGiB: capacity?.gibibytes } }),
      },
    },
    v2: { spec: v2 },
  },
})
export const webhooks = [Volume.conversionWebhook, admissionWebhook({ for: Volume })]
