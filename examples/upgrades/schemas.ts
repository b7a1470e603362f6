import { z } from 'zod'

export const names = { group: 'example.com', kind: 'Volume', plural: 'volumes' }

const size = z.int().refine((gibibytes) => gibibytes % 10 === 0, 'must be a multiple of 10')
const tier = z.enum(['Fast', 'Cheap']).optional()

export const v1 = z.object({ sizeGiB: size, tier })
export const v2 = z.object({ capacity: z.object({ gibibytes: size }), tier })
