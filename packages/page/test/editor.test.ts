// The YAML editor, in Chromium, with a second client at work.
import { formatManifests } from '@freshread/client/yaml'
import { describe, expect, it } from 'vitest'
import { POLL, setUpBrowser } from './dashboard.ts'
import { workload } from './demo-workloads.ts'
import { answerQuestions, configMap, openObjects, openWorkloads, WIDGETS } from './editing.ts'

const hasBrowser = await setUpBrowser()

const HEAD = 'apiVersion: v1\nkind: ConfigMap\n'
const manifest = (name: string, rest = ''): string => `${HEAD}metadata: {name: ${name}}\n${rest}`
const TEAM = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } }

/** Shows the ConfigMaps `a` and `b`, and has `a` open. */
async function editMap(metadata?: object) {
  const editing = await openObjects([TEAM, configMap('a', { color: 'red' }, metadata), configMap('b')], 'configmaps')
  await editing.openObject('a')
  const maps = editing.kube.resource('v1', 'configmaps', { namespace: 'default' })
  const names = async () => (await maps.list().all()).items.map(({ metadata }) => metadata!.name)
  return { ...editing, maps, names }
}

async function editDeployment() {
  const editing = await openObjects([workload('Deployment', 'web', { replicas: 3 })], 'deployments.apps')
  await editing.openObject('web')
  const deployments = editing.kube.resource('apps/v1', 'deployments', { namespace: 'default' })
  return { ...editing, deployments, text: formatManifests([await deployments.get('web')]) }
}

describe.skipIf(!hasBrowser)('Apply', () => {
  it("keeps another client's change when a manifest is pasted", async () => {
    const { page, button, paste, outcome, maps } = await editMap()
    await maps.patch('a', { data: { size: 'large' } })
    await page.getByText('has changed since you opened it').waitFor()
    await paste(manifest('a', 'data: {color: blue}'))
    await button('Apply').click()
    await outcome.getByText('Stored as version').waitFor()
    expect((await maps.get('a')).data).toEqual({ color: 'blue', size: 'large' })
  })

  it('keeps the finalizers and owners that a pasted manifest omits', async () => {
    const owner = { apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid: 'u' }
    const { button, paste, editor, maps } = await editMap({ finalizers: ['x.io/theirs'], ownerReferences: [owner] })
    const pastes = [
      [{}, ['x.io/theirs']],
      [{ uid: (await maps.get('a')).metadata!.uid, finalizers: ['x.io/mine'] }, ['x.io/theirs', 'x.io/mine']],
      [{ finalizers: [], ownerReferences: [owner] }, undefined],
    ] as const
    for (const [given, finalizers] of pastes) {
      await paste(JSON.stringify(configMap('a', { color: 'blue' }, given)))
      await button('Apply').click()
      await editor.getByText('resourceVersion').waitFor()
      const { metadata, data } = await maps.get('a')
      expect([metadata!.finalizers, metadata!.ownerReferences, data]).toEqual([finalizers, [owner], { color: 'blue' }])
    }
  })

  it('says that the server ignored an edit of the status', async () => {
    const { button, paste, outcome, deployments } = await editDeployment()
    const conditions = [{ type: 'Available', status: 'True', reason: 'Old' }]
    const text = formatManifests([await deployments.status.patch('web', { status: { replicas: 2, conditions } })])
    const ignored = 'The server ignored the status, which only controllers write, through the status subresource.'
    for (const edited of [text.replace('replicas: 2', 'replicas: 5'), text.replace('reason: Old', 'reason: New')]) {
      await paste(edited)
      await button('Apply').click()
      await expect.poll(() => outcome.textContent(), POLL).toBe(`Nothing has changed.\n${ignored}`)
    }
    await paste(text.replaceAll(/replicas: \d/g, 'replicas: 8'))
    await button('Apply').click()
    await outcome.getByText(new RegExp(`^Stored as version \\d+\\.\\s${ignored}$`)).waitFor()
  })

  it('leaves a dump of a whole structure out of a refusal', async () => {
    const spec = { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'nginx' }] } } }
    const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'once' }, spec }
    const { button, paste, outcome, openObject } = await openObjects([job], 'jobs.batch')
    await openObject('once')
    await paste(JSON.stringify(job))
    await button('Apply').click()
    await outcome.getByText('Could not save').waitFor()
    expect(await outcome.textContent()).toMatch(/^[^{}]+spec\.template: field is immutable[^{}]+$/)
  })

  it('saves although the status has changed', async () => {
    const { button, paste, outcome, deployments, text } = await editDeployment()
    await deployments.status.patch('web', { status: { replicas: 2 } })
    await paste(text.replace('replicas: 3', 'replicas: 8'))
    await button('Apply').click()
    await expect.poll(() => outcome.textContent(), POLL).toMatch(/^Stored as version \d+\.$/)
    expect(await deployments.get('web')).toMatchObject({ spec: { replicas: 8 }, status: { replicas: 2 } })
  })

  it('keeps the text after a conflict, and overwrites only the values that it has shown', async () => {
    const { button, paste, outcome, editor, maps, violations } = await editMap()
    await maps.patch('a', { data: { color: 'green', size: 'large' } })
    const text = manifest('a', 'data: {color: blue} # mine')
    await paste(text)
    await button('Apply').click()
    await outcome.getByText('data.color: "green"').waitFor()
    expect(await editor.innerText()).toBe(text)
    expect(await violations('.manifest')).toEqual([])
    await maps.patch('a', { data: { color: 'pink' } })
    await button('Overwrite these changes').click()
    await outcome.getByText('data.color: "pink"').waitFor()
    await button('Overwrite these changes').click()
    await outcome.getByText('Stored as version').waitFor()
    expect((await maps.get('a')).data).toEqual({ color: 'blue', size: 'large' })
  })

  it('shows a conflict in a long value as a diff', async () => {
    const { page, button, paste, outcome, maps, openObject, violations } = await editMap()
    const config = (port: string): string =>
      Array.from({ length: 40 }, (_, index) => (index === 24 ? `port = ${port}\n` : `option${index} = on\n`)).join('')
    await maps.patch('b', { data: { config: config('80') } })
    await openObject('b')
    await maps.patch('b', { data: { config: config('<b>81</b>') } })
    await paste(JSON.stringify(configMap('b', { config: config('82') })))
    await button('Apply').click()
    const diff = page.getByRole('region', { name: 'Diff of data.config' })
    await diff.waitFor()
    expect(await diff.locator('> *').allTextContents()).toEqual([
      '@@ line 23',
      ' option22 = on',
      ' option23 = on',
      '-port = <b>81</b>',
      '+port = 82',
      ' option25 = on',
      ' option26 = on',
    ])
    expect(await outcome.textContent()).not.toContain('option')
    expect(await violations('.manifest')).toEqual([])
    await button('Overwrite these changes').click()
    await outcome.getByText('Stored as version').waitFor()
    expect(await diff.count()).toBe(0)
    expect((await maps.get('b')).data).toEqual({ config: config('82') })
  })

  it('shows a conflict in a list as a diff', async () => {
    const { page, button, paste, deployments, text } = await editDeployment()
    await deployments.patch('web', { spec: { template: { spec: { tolerations: [{ key: 'theirs' }] } } } })
    await paste(text.replace(/^( +)containers:/m, '$1tolerations: [{key: mine}]\n$&'))
    await button('Apply').click()
    await page.getByRole('region', { name: /^Diff of/ }).waitFor()
    expect(await page.locator('.diff :is(del, ins)').allTextContents()).toEqual([
      '-    "key": "theirs"',
      '+    "key": "mine"',
    ])
  })

  it('refuses a copy of an older version, and accepts one of the current version', async () => {
    const { button, paste, outcome, maps, openObject } = await editMap()
    const older = formatManifests([await maps.get('a')])
    await maps.patch('a', { data: { size: 'large' } })
    await openObject('b')
    await openObject('a')
    await paste(older)
    await button('Apply').click()
    await outcome.getByText('could undo later changes').waitFor()
    await paste(
      formatManifests([await maps.patch('a', { data: { size: 'small' } })]).replace('color: red', 'color: blue'),
    )
    await button('Apply').click()
    await outcome.getByText('Stored as version').waitFor()
    expect((await maps.get('a')).data).toEqual({ color: 'blue', size: 'small' })
  })

  it('names each mistake, and stores nothing', async () => {
    const { button, paste, outcome, maps } = await editMap()
    const before = await maps.get('a')
    const mistakes = [
      [manifest('a', 'dat: {color: red}'), 'unknown field "dat"'],
      [manifest('a', 'data:\n  color: red\n  color: blue'), 'line 6'],
      [manifest('b'), 'changes the name'],
      [`${manifest('a')}---\n${manifest('c')}`, 'exactly one object'],
    ] as const
    for (const [text, message] of mistakes) {
      await paste(text)
      await button('Apply').click()
      await expect.poll(() => outcome.textContent(), POLL).toContain(message)
    }
    expect(await maps.get('a')).toEqual(before)
  })

  it('names a misspelt nested field', async () => {
    const { button, paste, outcome, deployments, text } = await editDeployment()
    await paste(text.replace('replicas: 3', 'replica: 8'))
    await button('Apply').click()
    await outcome.getByText('unknown field "spec.replica"').waitFor()
    expect((await deployments.get('web')).spec.replicas).toBe(3)
  })

  it('shows a refusal as a sentence, after one attempt', async () => {
    const { server, button, paste, outcome } = await editMap()
    server.journal.clear()
    server.control.failNext({ status: 429, times: 3 })
    await paste(manifest('a'))
    await button('Apply').click()
    await expect.poll(() => outcome.textContent(), POLL).toMatch(/^Could not save: [\w ,]+ \(status 429\)\.$/)
    expect(server.journal.entries()).toMatchObject([{ verb: 'update', status: 429 }])
  })

  it('keeps the text if the response is lost, and a second Apply is harmless', async () => {
    const { page, button, paste, outcome, maps } = await editMap()
    await page.route(
      /\/configmaps\/a\?.*fieldValidation/,
      async (route) => {
        await route.fetch()
        await route.abort()
      },
      { times: 1 },
    )
    await paste(manifest('a', 'data: {color: blue}'))
    await button('Apply').click()
    await outcome.getByText('it may have applied the write').waitFor()
    const { metadata, data } = await maps.get('a')
    expect(data).toEqual({ color: 'blue' })
    await button('Apply').click()
    await outcome.getByText('Nothing has changed.').waitFor()
    expect((await maps.get('a')).metadata!.resourceVersion).toBe(metadata!.resourceVersion)
  })

  it('saves twice while the cache is frozen', async () => {
    const { server, button, paste, outcome, editor, kube } = await editMap()
    server.control.freeze()
    for (const color of ['blue', 'red']) {
      await paste(manifest('a', `data: {color: ${color}}`))
      await button('Apply').click()
      await editor.getByText('resourceVersion').waitFor()
      expect(await outcome.textContent()).toContain('Stored as version')
    }
    expect((await kube.resource('v1', 'configmaps', { namespace: 'default' }).get('a')).data).toEqual({ color: 'red' })
  })
})

describe.skipIf(!hasBrowser)('Create', () => {
  it("accepts New's template of each common kind", async () => {
    const { button, outcome, select } = await openObjects([], 'configmaps')
    const resources = [
      ...['deployments', 'statefulsets', 'daemonsets', 'replicasets'].map((name) => `${name}.apps`),
      ...['jobs', 'cronjobs'].map((name) => `${name}.batch`),
      ...['roles', 'rolebindings', 'clusterrolebindings'].map((name) => `${name}.rbac.authorization.k8s.io`),
      ...['ingresses', 'networkpolicies'].map((name) => `${name}.networking.k8s.io`),
      ...'pods services secrets namespaces persistentvolumeclaims horizontalpodautoscalers.autoscaling'.split(' '),
    ]
    for (const resource of resources) {
      await select(resource)
      await button('New').click()
      await button('Create').click()
      await outcome.getByText(/^Created|^Could not/).waitFor()
      expect(await outcome.textContent()).toMatch(/^Created \w+ (default\/)?example\.$/)
    }
  })

  it('restores an edited object that the server has lost', async () => {
    const { page, server, kube, button, row, paste, outcome, openObject } = await openWorkloads([
      workload('Deployment', 'web', { replicas: 3 }),
    ])
    const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
    await openObject('web')
    await paste(formatManifests([await deployments.get('web')]).replace('replicas: 3', 'replicas: 2'))
    await server.reset()
    await page.getByText('no workloads yet').waitFor()
    await button('Create').click()
    await outcome.getByText('Created Deployment default/web.').waitFor()
    await row('web')
      .and(page.getByRole('row', { selected: true }))
      .getByText('2/2')
      .waitFor()
    await button('Apply').waitFor()
    expect(await page.getByRole('group', { name: 'Unsaved' }).count()).toBe(0)
  })

  it('restores an object in its own namespace if the text names none', async () => {
    const objects = [TEAM, configMap('a', {}, { namespace: 'team' })]
    const { kube, button, paste, outcome, openObject } = await openObjects(objects, 'configmaps')
    await openObject('a')
    await paste(manifest('a'))
    await kube.resource('v1', 'configmaps', { namespace: 'team' }).delete('a')
    await button('Create').click()
    await outcome.getByText('Created ConfigMap team/a.').waitFor()
  })

  it('creates every document, of any kind', async () => {
    const { button, paste, outcome } = await editMap()
    await button('New').click()
    const widget = 'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: gear}'
    await paste([manifest('c'), formatManifests([WIDGETS]), widget].join('---\n'))
    await button('Create').click()
    await expect
      .poll(() => outcome.textContent(), POLL)
      .toBe('Created ConfigMap default/c, CustomResourceDefinition widgets.example.com, Widget default/gear.')
  })

  it('says to remove a document that was edited after its creation', async () => {
    const { button, paste, outcome } = await editMap()
    await button('New').click()
    await paste(`${manifest('c')}---\n${manifest('b')}`)
    await button('Create').click()
    await outcome.getByText('object 2 of 2').waitFor()
    await paste(`${HEAD}metadata: {name: c, labels: {edited: a}}\n---\n${manifest('d')}`)
    await button('Create').click()
    await outcome.getByText('You have just created it, so remove it from the text.').waitFor()
  })

  it('continues after a document has failed, and creates none twice', async () => {
    const { button, paste, outcome, names } = await editMap()
    await button('New').click()
    const first = `${HEAD}metadata: {generateName: x-}\n---\n`
    await paste(first + manifest('b'))
    await button('Create').click()
    await outcome.getByText('object 2 of 2: configmaps "b" already exists. Created ConfigMap default/x-').waitFor()
    await paste(first + manifest('c'))
    await button('Create').click()
    await button('Apply').waitFor()
    expect(await names()).toEqual(['a', 'b', 'c', expect.stringMatching(/^x-/)])
  })

  it("suggests a kind's API version", async () => {
    const { button, paste, outcome } = await editMap()
    await button('New').click()
    await paste('{apiVersion: v1, kind: Deployment, metadata: {name: web}}')
    await button('Create').click()
    await outcome.getByText('Could not create').waitFor()
    expect(await outcome.textContent()).toBe('Could not create: v1 has no kind Deployment. Use apiVersion: apps/v1.')
  })

  it('reads JSON, flow style and any indentation, in any namespace', async () => {
    const { page, button, paste, maps } = await editMap()
    const texts = {
      json: JSON.stringify(configMap('json', {}, { namespace: 'team' })),
      flow: `${HEAD}metadata: {name: flow, namespace: team}`,
      four: `${HEAD}metadata:\n    name: four\n    namespace: "team" # quoted`,
    }
    for (const [name, text] of Object.entries(texts)) {
      await button('New').click()
      await paste(text)
      await button('Create').click()
      await page.getByRole('heading', { name }).waitFor()
    }
    expect((await maps.in('team').list().all()).items).toHaveLength(3)
  })

  it('creates one object after a double click or a repeated key', async () => {
    const { page, server, button, paste, editor, names } = await editMap()
    const text = `${HEAD}metadata: {generateName: x-}`
    server.journal.clear()
    await button('New').click()
    await paste(text)
    await button('Create').dblclick()
    await button('Apply').waitFor()

    const held = Promise.withResolvers<void>()
    await page.route(/\/configmaps\?/, async (route) => {
      if (route.request().method() === 'POST') await held.promise
      await route.continue()
    })
    await button('New').click()
    await paste(text)
    await editor.press('Control+Enter')
    await editor.press('Control+Enter')
    held.resolve()
    await button('Apply').waitFor()
    expect(server.journal.entries().map(({ verb }) => verb)).toEqual(['create', 'create'])
    expect(await names()).toHaveLength(4)
  })
})

describe.skipIf(!hasBrowser)('unsaved text', () => {
  it('survives a change of row, resource and tab, Back and a closed pane', async () => {
    const { page, button, paste, editor, openObject, openTab, select, followLink } = await editMap()
    await paste('# edit')
    await button('New').click()
    await paste('# new')
    await openObject('b')
    await select('secrets')
    await openTab('Journal')
    await openTab('Objects')
    await select('configmaps')
    await openObject('a')
    expect(await editor.innerText()).toBe('# edit')
    await followLink('#faults')
    await editor.waitFor({ state: 'detached' })
    await page.goBack()
    expect(await editor.innerText()).toBe('# edit')
    await button('Close the object').click()
    await button('New ConfigMap').click()
    expect(await editor.innerText()).toBe('# new')
  })

  it('is discarded only after a question', async () => {
    const { page, button, paste, editor } = await editMap()
    await paste('# edit')
    const dismissed = answerQuestions(page, false)
    await button('Reload').click()
    await page.evaluate('location.reload()')
    await expect
      .poll(() => dismissed, POLL)
      .toEqual(['Discard your unsaved text for ConfigMap default/a?', 'beforeunload'])
    expect(await editor.innerText()).toBe('# edit')

    const accepted = answerQuestions(page, true)
    await button('Reload').click()
    await editor.getByText('apiVersion').waitFor()
    await page.reload()
    expect(accepted).toHaveLength(1)
  })
})

describe.skipIf(!hasBrowser)('Delete', () => {
  it('asks with the name of a namespace, and deletes nothing if the user declines', async () => {
    const { page, server, button, openObject } = await openObjects([TEAM], 'namespaces')
    await openObject('team')
    server.journal.clear()
    const questions = answerQuestions(page, false)
    await button('Delete').click()
    expect(questions).toEqual([expect.stringMatching(/^Delete Namespace team\? No namespace controller runs/)])
    answerQuestions(page, true)
    await button('Delete').click()
    await page.getByRole('article').getByText('Terminating.').waitFor()
    expect(server.journal.entries()).toMatchObject([{ verb: 'delete', name: 'team' }])
  })

  it('spares an object that was recreated while the question was open', async () => {
    const { page, button, outcome, maps, names } = await editMap()
    page.once('dialog', async (dialog) => {
      await maps.delete('a')
      await maps.create({ metadata: { name: 'a' } })
      await dialog.accept()
    })
    await button('Delete').click()
    await outcome.getByText(/^Could not delete: .*UID/).waitFor()
    await page.getByText('was deleted and created again').waitFor()
    expect(await names()).toEqual(['a', 'b'])
  })

  it.each(['reader#2', 'reader?2'])('deletes %s, and not reader', async (name) => {
    const role = (name: string) => ({ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata: { name } })
    const { page, kube, button, openObject } = await openObjects(
      [role('reader'), role(name)],
      'roles.rbac.authorization.k8s.io',
    )
    await openObject(name)
    answerQuestions(page, true)
    await button('Delete').click()
    await page.getByRole('article').waitFor({ state: 'detached' })
    const { items } = await kube
      .resource('rbac.authorization.k8s.io/v1', 'roles', { namespace: 'default' })
      .list()
      .all()
    expect(items.map(({ metadata }) => metadata!.name)).toEqual(['reader'])
  })

  it('explains a finalizer that blocks it, and the remedy works', async () => {
    const { page, button, row, paste, outcome, maps, names } = await editMap({ finalizers: ['example.com/backup'] })
    answerQuestions(page, true)
    await button('Delete').click()
    await row('a').getByText('blocked by the finalizer example.com/backup').waitFor()
    await page.getByText('remove the entry from metadata.finalizers').waitFor()
    await paste(manifest('a'))
    await button('Apply').click()
    await outcome.getByText('Stored as version').waitFor()
    await paste(formatManifests([await maps.get('a')]).replace(/^ +finalizers:\n.*\n/m, ''))
    await button('Apply').click()
    await page.getByText('This object has been deleted.').waitFor()
    expect(await page.getByText('Stored as version').count()).toBe(0)
    expect(await names()).toEqual(['b'])
  })
})
