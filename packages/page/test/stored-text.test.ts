// The editor stores the text that it shows, or says why it cannot. In Chromium.
import { formatManifests } from '@freshread/client/yaml'
import type { ServeOptions } from '@freshread/mock-server/http'
import { describe, expect, it } from 'vitest'
import { POLL, setUpBrowser, startServer } from './dashboard.ts'
import { demoWorkloads } from './demo-workloads.ts'
import { answerQuestions, configMap, type Editing, openEditing, openObjects, openWorkloads } from './editing.ts'

const hasBrowser = await setUpBrowser()

const SETTINGS = configMap('settings', { a: 'loaded', b: 'loaded' })
const mapsOf = ({ kube }: Editing) => kube.resource('v1', 'configmaps', { namespace: 'default' })

async function editSettings(objects: readonly object[] = [SETTINGS]): Promise<Editing> {
  const editing = await openObjects(objects, 'configmaps')
  await editing.openObject('settings')
  return editing
}

/** Saves a change of `a`, and leaves a change of `b` unsaved. */
async function changeBoth(editing: Editing): Promise<void> {
  const { paste, button, outcome } = editing
  const text = async (): Promise<string> => formatManifests([await mapsOf(editing).get('settings')])
  await paste((await text()).replace('a: loaded', 'a: mine'))
  await button('Apply').click()
  await outcome.getByText('Stored as version').waitFor()
  await paste((await text()).replace('b: loaded', 'b: mine'))
}

async function expectBothStored(editing: Editing): Promise<void> {
  const { button, outcome } = editing
  await button('Apply').click()
  await expect.poll(() => outcome.textContent(), POLL).toContain('data.a: "loaded"')
  await button('Overwrite these changes').click()
  await outcome.getByText('Stored as version').waitFor()
  expect((await mapsOf(editing).get('settings')).data).toEqual({ a: 'mine', b: 'mine' })
}

it.skipIf(!hasBrowser)('takes back a change whose response was lost', async () => {
  const editing = await editSettings()
  const { page, paste, button, outcome } = editing
  const opened = formatManifests([await mapsOf(editing).get('settings')])
  await page.route(
    /\/configmaps\/settings\?.*fieldValidation/,
    async (route) => {
      await route.fetch()
      await route.abort()
    },
    { times: 1 },
  )
  await paste(opened.replace('a: loaded', 'a: mistake'))
  await button('Apply').click()
  await outcome.getByText('it may have applied the write').waitFor()
  await paste(opened.replace('b: loaded', 'b: mine'))
  await button('Apply').click()
  await outcome.getByText('Stored as version').waitFor()
  expect((await mapsOf(editing).get('settings')).data).toEqual({ a: 'loaded', b: 'mine' })
})

describe.skipIf(!hasBrowser)('an edit of a replaced object', () => {
  it.each<ServeOptions>([{}, { seed: 1 }])('keeps an earlier change after a restart with %j', async (options) => {
    const first = await startServer(options)
    const editing = await openEditing(first, [SETTINGS], 'objects')
    await editing.select('configmaps')
    await editing.openObject('settings')
    await changeBoth(editing)
    await first.close()
    await editing.page.getByText('no connection to the server').waitFor()
    const { server } = await startServer({ ...options, port: Number(new URL(first.url).port) })
    await server.load([SETTINGS])
    await editing.page.getByText('caches fresh').waitFor()
    await expectBothStored(editing)
  })

  it.each([false, true])('keeps an earlier change after a restore (same version again: %s)', async (isWritten) => {
    const editing = await editSettings()
    const { control } = editing.server
    const snapshot = control.snapshot()
    await changeBoth(editing)
    await control.restore(snapshot)
    editing.kube.session.clear()
    if (isWritten) await mapsOf(editing).patch('settings', { data: { b: 'theirs' } })
    await expectBothStored(editing)
  })

  it("keeps the new Job's generated selector", async () => {
    const [job] = demoWorkloads('seed')
    const { server, kube, button, paste, outcome, openObject } = await openObjects([job!], 'jobs.batch')
    const jobs = kube.resource('batch/v1', 'jobs', { namespace: 'default' })
    await jobs.patch('seed', { spec: { backoffLimit: 4 } })
    await openObject('seed')
    await paste(formatManifests([await jobs.get('seed')]).replace('suspend: false', 'suspend: true'))
    await jobs.delete('seed', { propagationPolicy: 'Background' })
    await server.load([job!])
    await button('Apply').click()
    await button('Overwrite these changes').click()
    await outcome.getByText('Stored as version').waitFor()
    expect((await jobs.get('seed')).spec).toMatchObject({ backoffLimit: 4, suspend: true })
  })
})

describe.skipIf(!hasBrowser)("the editor's result", () => {
  it('says that a text changes nothing', async () => {
    const { button, paste, outcome } = await editSettings()
    await paste(`${formatManifests([SETTINGS])}# a comment`)
    await button('Apply').click()
    await expect.poll(() => outcome.textContent(), POLL).toBe('Nothing has changed.')
  })

  it.each(['Create', 'Apply'])('names a missing owner instead of losing the object in %s', async (action) => {
    const served = await startServer({ controllers: ['garbagecollector'] })
    const editing = await openEditing(served, [SETTINGS, configMap('owner')], 'objects')
    await editing.select('configmaps')
    await editing.openObject('settings')
    const { button, paste, outcome } = editing
    const maps = mapsOf(editing)
    const owner = { apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid: (await maps.get('owner')).metadata.uid }
    await paste(JSON.stringify(configMap('settings', { a: 'mine' }, { ownerReferences: [owner] })))
    await maps.delete('owner')
    if (action === 'Create') await maps.delete('settings')
    await button(action).click()
    await expect.poll(() => outcome.textContent(), POLL).toMatch(/owner ConfigMap owner .*metadata\.ownerReferences/)
    expect(await button('ConfigMap default/settings').count()).toBe(1)

    const { uid } = (await maps.create({ metadata: { name: 'owner' } })).metadata
    await paste(JSON.stringify(configMap('settings', { a: 'mine' }, { ownerReferences: [{ ...owner, uid }] })))
    await button(action).click()
    await outcome.getByText(/^Created|^Stored/).waitFor()
  })

  it('creates a deleted Job again', async () => {
    const { kube, button, outcome, openObject } = await openWorkloads(demoWorkloads('seed'))
    await openObject('seed')
    await kube.resource('batch/v1', 'jobs', { namespace: 'default' }).delete('seed')
    await button('Create').click()
    await expect.poll(() => outcome.textContent(), POLL).toContain('Created Job default/seed.')
  })

  it.each(['', 'first line\n'])('marks the differing part of a long line after %j', async (start) => {
    const editing = await editSettings()
    const { page, button, paste, violations } = editing
    const value = (port: string): string => `${start}${'x'.repeat(1500)}port=${port};${'y'.repeat(1500)}`
    await mapsOf(editing).patch('settings', { data: { a: value('81') } })
    await paste(JSON.stringify(configMap('settings', { a: value('92'), b: 'loaded' })))
    await button('Apply').click()
    const diff = page.getByRole('region', { name: 'Diff of data.a' })
    await expect.poll(() => diff.locator('mark').allTextContents(), POLL).toEqual(['81', '92'])
    expect((await diff.textContent())!.length).toBeLessThan(400)
    expect(await violations('.diff')).toEqual([])
  })

  it.each([
    ['ConfigMap', 'data: {ok: text, a: 8080}', /"data\.a".* quote it in YAML/],
    ['ConfigMap', 'binaryData: {a: plain text}', /"binaryData\.a" must be base64\. Put plain text in "data"/],
    ['Secret', 'data: {ok: YQ==, a: plain text}', /"data\.a" must be base64\. Put plain text in "stringData"/],
  ])('names the key and the remedy for a %s with %s', async (kind, fields, message) => {
    const head = { apiVersion: 'v1', kind, metadata: { name: 'settings' } }
    const { button, paste, outcome, openObject } = await openObjects([head], `${kind.toLowerCase()}s`)
    await openObject('settings')
    for (const action of ['Apply', 'Create']) {
      if (action === 'Create') await button('New').click()
      await paste(formatManifests([head]) + fields)
      await button(action).click()
      await expect.poll(() => outcome.textContent(), POLL).toMatch(message)
    }
  })

  it.each([[[]], [['example.com/backup']]])('leaves no unsaved text after Delete, with %j', async (finalizers) => {
    const { page, button, paste } = await editSettings([configMap('settings', {}, { finalizers })])
    await paste('# edit')
    const questions = answerQuestions(page, true)
    await button('Delete').click()
    await expect.poll(() => page.getByRole('group', { name: 'Unsaved' }).count(), POLL).toBe(0)
    expect(questions).toEqual([expect.stringContaining('Your unsaved text is discarded.')])
  })
})
