// Connects with KUBECONFIG, and checks that import and require share one copy of the packages.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import { KubeClient, KubeError, isKubeError, isNotFound } from '@freshread/client'
import { createKubeServer } from '@freshread/mock-server'

const require = createRequire(import.meta.url)
const kube = require('@freshread/client/node').connect()
const error = await kube
  .resource('v1', 'namespaces')
  .get('missing')
  .catch((thrown) => thrown)
assert.ok(isKubeError(error) && isNotFound(error), error)

const hasOneCopy = !process.execArgv.includes('--no-experimental-require-module')
assert.equal(kube instanceof KubeClient, hasOneCopy)
// The error classes recognize instances from another copy.
assert.ok(error instanceof KubeError)
assert.equal(require('@freshread/mock-server').createKubeServer === createKubeServer, hasOneCopy)
