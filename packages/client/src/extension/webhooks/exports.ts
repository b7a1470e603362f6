export type { Webhook } from './webhook.ts'
