/**
 * The parts of the client that need Node: kubeconfig files, port forwarding, file copies and running an operator.
 *
 * Start with {@link connect}, which creates a `KubeClient` from a kubeconfig or the pod's service account.
 * {@link runOperator} runs your controllers as a process.
 *
 * @see [Connecting](../../../docs/client/connecting.md) and [Running an operator](../../../docs/client/operators.md)
 *
 * @module
 */

// Connecting.
export { connect } from './node/connect.ts'
export type { ConnectOptions, KubeconfigOptions } from './node/connect-options.ts'

// Pods.
export type { CopyOptions, CopyResult } from './node/copy/container.ts'
export { copyFromPod } from './node/copy/copy-from-pod.ts'
export { copyToPod } from './node/copy/copy-to-pod.ts'

// Connecting.
export { listContexts } from './node/list-contexts.ts'
export type { ContextInfo } from './node/list-contexts.ts'

// Pods.
export { portForward } from './node/port-forward.ts'
export type { PortForward, PortForwardOptions } from './node/port-forward.ts'

// Operators.
export type { OperatorOptions } from './operator/options.ts'
export { runOperator } from './operator/run-operator.ts'
