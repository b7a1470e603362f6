import { admissionWebhook, defineResource } from '@freshread/client/extension'
import { names, v2 } from './schemas.ts'

export const Volume = defineResource({ ...names, versions: { v2: { spec: v2 } } })
export const webhooks = [admissionWebhook({ for: Volume })]
