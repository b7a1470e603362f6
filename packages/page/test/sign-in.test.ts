// The dashboard of a server that requires a token, and of one that restarts, in Chromium.
import type { ServeOptions } from '@freshread/mock-server/http'
import { describe, expect, it } from 'vitest'
import { newPage, openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { configMap, openEditing } from './editing.ts'

const hasBrowser = await setUpBrowser()

const admin = (token: string): ServeOptions => ({
  tokens: { [token]: { username: 'jane', groups: ['system:masters'] } },
  anonymousAuth: false,
})

/** Opens a tab, and responds to each prompt with the next of `tokens`. `undefined` presses Cancel. */
async function signIn(url: string, hash: string, tokens: (string | undefined)[]) {
  const page = await newPage()
  const questions: string[] = []
  page.on('dialog', (dialog) => {
    questions.push(dialog.message())
    const token = tokens.shift()
    void (token === undefined ? dialog.dismiss() : dialog.accept(token))
  })
  await page.goto(`${url}/_freshread/#${hash}`)
  const status = () => page.locator('header .state').allTextContents()
  return { page, questions, status, button: (name: string) => page.getByRole('button', { name, exact: true }) }
}

describe.skipIf(!hasBrowser)('the token prompt', () => {
  it('signs out on Cancel, and returns with Sign in', async () => {
    const { url } = await startServer(admin('secret'))
    const { questions, status, button } = await signIn(url, 'caches', [undefined, undefined, 'wrong', 'secret'])
    await expect.poll(status, POLL).toEqual(['Signed out'])
    await button('Sign in').click()
    await button('Sign in').click()

    await expect.poll(status, POLL).toEqual(['caches fresh'])
    expect(questions.map((each) => each.split(/[,.]/)[0])).toEqual([
      ...Array(3).fill('Enter an admin token'),
      'That is not an admin token',
    ])
    expect(await button('Sign in').count()).toBe(0)
  })

  it('mentions a restart, and keeps a draft while the user is signed out', async () => {
    const first = await startServer(admin('old'))
    const { page, questions, status, button } = await signIn(first.url, 'objects', ['old', undefined, 'new'])
    await page.getByLabel('Resource').selectOption('configmaps')
    await button('New').click()
    await page.getByRole('textbox').fill(JSON.stringify(configMap('draft')))
    await first.close()
    await startServer({ ...admin('new'), port: first.port })
    await expect.poll(status, POLL).toEqual(['Signed out'])
    await button('Sign in').click()
    await expect.poll(status, POLL).toEqual(['caches fresh'])
    await button('Create').click()

    await page.getByText('Created ConfigMap default/draft.').waitFor()
    expect(questions[1]).toMatch(/^The server no longer accepts your token, perhaps because it has restarted/)
  })
})

describe.skipIf(!hasBrowser)('after a restart, an open object', () => {
  it.each([
    [[], 'The server has restarted, and has no object with this name. Create restores it from this YAML.'],
    [[configMap('a')], 'The server has restarted, and has another object with this name. Reload shows the new YAML.'],
  ])('is not called deleted if the server has %j', async (objects, notice) => {
    const first = await startServer()
    const { page, select, openObject } = await openEditing(first, [configMap('a')], 'objects')
    await select('configmaps')
    await openObject('a')
    await first.close()
    await (await startServer({ port: first.port })).server.load(objects)

    await expect.poll(() => page.getByRole('article').locator('.notice').allTextContents(), POLL).toEqual([notice])
  })
})

describe.skipIf(!hasBrowser)('the suggested kubectl command', () => {
  it.each<[ServeOptions, RegExp]>([
    [{}, /^kubectl --server http:/],
    [{ tokens: {}, anonymousAuth: true }, /^kubectl --server http:/],
    [{ tokens: {}, authorize: 'rbac' }, /kubectl sends only over TLS/],
    [{ tokens: {}, authorize: 'rbac', tls: true }, /^kubectl --kubeconfig FILE/],
  ])('fits the options %j', async (options, text) => {
    const { page } = await openDashboard((await startServer(options)).url)

    expect(await page.locator('.first-steps .tools p').textContent()).toMatch(text)
  })

  it('is absent with a token and without TLS', async () => {
    const { page } = await signIn((await startServer(admin('secret'))).url, 'caches', ['secret'])

    expect(await page.locator('.first-steps .tools p').textContent()).toMatch(/kubectl sends only over TLS/)
  })
})
