// What the dashboard says about deletions and owners, with and without the controllers that act on them, in Chromium.
import type { ServeOptions } from '@freshread/mock-server/http'
import { describe, expect, it } from 'vitest'
import { pod } from '../../../test/support/objects.ts'
import { POLL, setUpBrowser, startServer } from './dashboard.ts'
import { answerQuestions, configMap, openEditing } from './editing.ts'

const hasBrowser = await setUpBrowser()

const TEAM = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } }
const CLAIM = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'team' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
}

/** Opens the object `team` of a resource. */
async function openTeam(options: ServeOptions, object: object, resource: string) {
  const editing = await openEditing(await startServer(options), [object], 'objects')
  await editing.select(resource)
  await editing.openObject('team')
  return editing
}

describe.skipIf(!hasBrowser)('the question before a deletion', () => {
  it.each<[string, ServeOptions, RegExp]>([
    ['namespaces', {}, /stays in Terminating, with its objects.*--cluster or --controllers namespace/],
    ['namespaces', { controllers: ['garbagecollector'] }, /stays in Terminating/],
    ['namespaces', { controllers: ['namespace'] }, /Every object in it is deleted too/],
    ['namespaces', { cluster: true }, /Every object in it is deleted too/],
    ['configmaps', {}, /that it owns stay.*--cluster or --controllers garbagecollector/],
    ['configmaps', { controllers: ['garbagecollector'] }, /that it owns are deleted too/],
    ['configmaps', { cluster: true }, /that it owns are deleted too/],
  ])('is true of %s with %j', async (resource, options, question) => {
    const { page, button } = await openTeam(options, resource === 'namespaces' ? TEAM : configMap('team'), resource)
    const questions = answerQuestions(page, false)
    await button('Delete').click()

    expect(questions).toEqual([expect.stringMatching(question)])
  })
})

describe.skipIf(!hasBrowser)('without controllers', () => {
  it.each([
    ['namespaces', TEAM, /No namespace controller runs.*--controllers namespace/],
    ['persistentvolumeclaims', CLAIM, /removes kubernetes.io\/pvc-protection is not running.*--cluster/],
    ['configmaps', configMap('team', {}, { finalizers: ['orphan'] }), /--controllers garbagecollector/],
    ['pods', pod('team', { nodeName: 'a' }), /No kubelet runs.*--cluster/],
  ])('the pane names the flag that would finish a deletion of %s', async (resource, object, notice) => {
    const { page, button } = await openTeam({}, object, resource)
    answerQuestions(page, true)
    await button('Delete').click()

    await expect
      .poll(() => page.getByRole('article').locator('.notice').allTextContents(), POLL)
      .toEqual([expect.stringMatching(notice)])
  })

  it.each(['Create', 'Apply'])('%s stores an object whose owner is missing', async (action) => {
    const { button, paste, outcome } = await openTeam({}, configMap('team'), 'configmaps')
    if (action === 'Create') await button('New').click()
    const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'gone', uid: 'u' }]
    await paste(JSON.stringify(configMap(action === 'Create' ? 'new' : 'team', {}, { ownerReferences })))
    await button(action).click()

    await expect.poll(() => outcome.textContent(), POLL).toMatch(/^(Created|Stored)/)
  })
})
