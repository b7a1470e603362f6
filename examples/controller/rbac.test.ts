import { readFileSync } from 'node:fs'
import { KubeClient, waitForCondition, waitForDeletion } from '@freshread/client'
import { runOperator } from '@freshread/client/node'
import { createKubeServer, rbacRules, type KubeServer } from '@freshread/mock-server'
import { expect, onTestFinished, test } from 'vitest'
import { MANAGER } from './manifests.ts'
import { websiteController } from './website-controller.ts'

const crd = readFileSync(new URL('website.yaml', import.meta.url), 'utf8')
const user = 'system:serviceaccount:default:website-controller'

/** Runs the operator as its service account, while the admin creates and deletes a Website. */
async function runLifecycle(server: KubeServer) {
  onTestFinished(() => server.close())
  await server.load(crd)
  const kube = new KubeClient({
    baseURL: 'https://cluster.test',
    fetch: server.fetch,
    namespace: 'default',
  })
  onTestFinished(() => kube.session.close())
  const stop = new AbortController()
  const running = runOperator({
    name: MANAGER,
    client: kube.with({ impersonate: { user } }),
    signal: stop.signal,
    controllers: (operator) => [websiteController(operator.kube, operator.cache)],
  })
  const websites = kube.resource('example.com/v1', 'websites', { namespace: 'default' })
  await websites.create({ metadata: { name: 'docs' }, spec: { image: 'docs:1' } })
  await waitForCondition(websites, 'docs', 'Ready')
  const deleted = await websites.delete('docs')
  await waitForDeletion(websites, 'docs', { deleted })
  stop.abort()
  await running
}

test('the operator runs under the rules that its test generates', async () => {
  const open = createKubeServer({ cluster: true })
  await runLifecycle(open)
  const rules = rbacRules(open.journal, { user })
  expect(rules).toEqual([
    { apiGroups: [''], resources: ['configmaps'], verbs: ['create', 'delete', 'patch'] },
    { apiGroups: [''], resources: ['events'], verbs: ['create', 'patch'] },
    { apiGroups: ['apps'], resources: ['deployments'], verbs: ['create', 'get', 'list', 'patch', 'watch'] },
    { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['create', 'get', 'update'] },
    { apiGroups: ['example.com'], resources: ['websites'], verbs: ['get', 'list', 'patch', 'watch'] },
    { apiGroups: ['example.com'], resources: ['websites/finalizers'], verbs: ['update'] },
    { apiGroups: ['example.com'], resources: ['websites/status'], verbs: ['patch'] },
  ])

  const admissionPlugins = { OwnerReferencesPermissionEnforcement: true }
  const strict = createKubeServer({ cluster: true, authorize: 'rbac', admissionPlugins })
  const common = { apiVersion: 'rbac.authorization.k8s.io/v1', metadata: { name: MANAGER } }
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: MANAGER }
  await strict.load([
    { ...common, kind: 'ClusterRole', rules },
    { ...common, kind: 'ClusterRoleBinding', roleRef, subjects: [{ kind: 'User', name: user }] },
  ])
  await runLifecycle(strict)
  expect(strict.journal.entries({ status: 403 })).toEqual([])
})
