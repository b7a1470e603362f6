import { admissionWebhook, defineResource } from '@freshread/client/extension'
import { names, v1 } from './schemas.ts'

export const Volume = defineResource({ ...names, versions: { v1: { spec: v1.omit({ tier: true }) } } })
export const webhooks = [admissionWebhook({ for: Volume })]
