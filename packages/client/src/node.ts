export { connect } from './node/connect.ts'
export type { ConnectOptions } from './node/connect.ts'
export { portForward } from './node/port-forward.ts'
export type { PortForward, PortForwardOptions } from './node/port-forward.ts'
