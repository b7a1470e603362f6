// This folder imports client-node with `import *`. Under client-node 0.x, a named import of a missing export would fail
// before the version checks below could explain the problem.
import * as clientNode from '@kubernetes/client-node'
import { describeValue } from '../../lib/validate.ts'

function unsupportedVersion(owner: string): TypeError {
  return new TypeError(`${owner}: this @kubernetes/client-node is too old; install version 1.1.2 or later`)
}

export function checkClientNode(owner: string): void {
  if (typeof clientNode.wrapHttpLibrary !== 'function') throw unsupportedVersion(owner)
}

export function checkKubeConfig(owner: string, kubeConfig: clientNode.KubeConfig): void {
  if (typeof kubeConfig?.makeApiClient !== 'function') {
    throw new TypeError(`${owner}: expected a KubeConfig of @kubernetes/client-node, got ${describeValue(kubeConfig)}`)
  }
  // A test double has no static list of authenticators, and need not have the method.
  const isEarly1 = 'authenticators' in Object(kubeConfig.constructor) && !('addAuthenticator' in kubeConfig)
  if (isEarly1 || 'applyToRequest' in kubeConfig) throw unsupportedVersion(owner)
}

/** The major version of the library that a KubeConfig, or its prototype, comes from. */
export function majorVersion(kubeConfig: object | undefined): 1 | 2 {
  return 'createDispatcherOptions' in Object(kubeConfig) ? 2 : 1
}
