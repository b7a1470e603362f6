// The WebSocket subprotocols of exec, attach and port-forward.

export const PROTOCOL_V4 = 'v4.channel.k8s.io'
/** Version 5 (Kubernetes 1.30) adds closing stdin. */
export const PROTOCOL_V5 = 'v5.channel.k8s.io'
