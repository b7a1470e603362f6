export { connect } from './integrations/connect.ts'
export type { ConnectOptions } from './integrations/connect.ts'
export { portForward } from './node/port-forward.ts'
export type { PortForward, PortForwardOptions } from './node/port-forward.ts'
