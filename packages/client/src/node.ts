export { connect } from './integrations/connect.ts'
export type { ConnectOptions } from './integrations/connect.ts'
