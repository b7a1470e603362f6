// Runs the kubectl commands with which the operator guides install and uninstall, also in a namespace that others use.
import { exec } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { formatManifests } from '@freshread/client/yaml'
import { serve } from '@freshread/mock-server/http'
import { describe, expect, it, onTestFinished } from 'vitest'
import { externalTool } from '../test/support/external-tool.ts'
import manifests from './cronjob/manifests.ts'
import { webhooks } from './cronjob/webhooks.ts'

const KUBECTL = externalTool('kubectl') ?? ''

async function start(guide: string) {
  const { server, kubeconfig, close } = await serve({ port: 0, webhookHandlers: { 'ops/cronjobs': webhooks } })
  onTestFinished(() => close())
  const cwd = mkdtempSync(join(tmpdir(), 'freshread-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const env = { HOME: cwd, KUBECONFIG: join(cwd, 'config'), PATH: dirname(KUBECTL) + delimiter + process.env['PATH'] }
  writeFileSync(env.KUBECONFIG, kubeconfig)
  cpSync(join(import.meta.dirname, 'controller'), cwd, { recursive: true })
  const withoutCertManager = manifests.filter(({ apiVersion }) => apiVersion !== 'cert-manager.io/v1')
  writeFileSync(join(cwd, 'operator.yaml'), formatManifests(withoutCertManager))

  const markdown = readFileSync(join(import.meta.dirname, '../docs/guides', guide), 'utf8')
  /** No operator runs, so this skips the sample. */
  async function run(verbs: string): Promise<void> {
    const commands = markdown.match(new RegExp(`^kubectl (${verbs}) (?!.*sample).*`, 'gm')) ?? []
    expect(commands).not.toEqual([])
    for (const command of commands) {
      // No controller would finish the deletion of a namespace.
      await promisify(exec)(command.replaceAll('delete', 'delete --wait=false'), { cwd, env }).catch((error: Error) => {
        if (!error.message.includes('AlreadyExists')) throw error
      })
    }
  }
  const inOps = async (resource: string) =>
    (await server.dump(resource)).filter(({ metadata }) => metadata.namespace === 'ops')
  return { server, run, inOps }
}

describe.skipIf(!KUBECTL).each(['operator.md', 'cronjob.md'])('%s', (guide) => {
  it('installs in a new cluster', async () => {
    const { run, inOps } = await start(guide)
    await run('create|apply')
    expect(await inOps('deployments')).toHaveLength(1)
  })

  it('neither restricts nor deletes a namespace that others use', async () => {
    const { server, run, inOps } = await start(guide)
    await server.load({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'ops' } })
    await run('create|apply')
    expect(JSON.stringify(await server.dump('namespaces'))).not.toContain('pod-security')

    await run('delete')
    expect(await inOps('deployments')).toEqual([])
    expect(JSON.stringify(await server.dump('namespaces'))).not.toContain('deletionTimestamp')
  })
})
