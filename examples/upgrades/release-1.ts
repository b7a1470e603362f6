import { admissionWebhook, defineResource } from '@freshread/client/extension'
import { names, v1 } from './schemas.ts'

export const Volume = defineResource({ ...names, versions: { v1: { spec: v1 } } })
export const webhooks = [admissionWebhook({ for: Volume })]
