// The Lab tab, in Chromium.
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { CLIENT_VARIABLES, SCENARIOS } from '../src/lab/scenarios.ts'
import { clippedContent } from './clipped-content.ts'
import { type Dashboard, openDashboard, POLL, setUpBrowser, startServer } from './dashboard.ts'
import { answerQuestions } from './editing.ts'
import { post, SECRETS, startKind } from './servers.ts'

const hasBrowser = await setUpBrowser()

const MAPS = '/api/v1/namespaces/default/configmaps'
const PLAIN = 'Without a session'
const SESSION = 'With a session'

/** Returns the URL fragment of a lab scenario with changed settings. */
const labLink = (scenario: string, changes: object): string =>
  `lab/${scenario}/${encodeURIComponent(JSON.stringify(changes))}`

/** Returns the lines that one side of the lab has logged. */
const loggedLines = (page: Page, side: string): Promise<string[]> =>
  page.getByRole('region', { name: side }).locator('.said > :last-child').allTextContents()

/** Returns the status of each request on one side of the lab, followed by its stale mark if it has one. */
async function labResponses(page: Page, side: string): Promise<string[]> {
  const texts = await page.getByRole('region', { name: side }).locator('.answer').allTextContents()
  return texts.map((text) => text.match(/^\w+|stale/g)!.join(' '))
}

/** Opens a link on a new server. */
const openLab = async (hash: string): Promise<Dashboard> => openDashboard((await startServer()).url, { hash })

/** Opens this code, without timed controls. */
const openCode = (code: string, client = 'fetch'): Promise<Dashboard> =>
  openLab(labLink(`write-then-list/${client}`, { code, meanwhile: '' }))

/** Runs the shown experiment to its end. */
async function run({ button }: Dashboard): Promise<void> {
  await button('Run').click()
  await button('Run').waitFor()
}

/**
 * Runs with other timed controls until a side shows `text`. A test of a stale read leaves out
 * the thaw, whose timer could fire before the read on a busy machine.
 */
async function runWith({ page, button }: Dashboard, controls: string, side: string, text: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Timed controls' }).fill(controls)
  await button('Run').click()
  await page.getByRole('region', { name: side }).getByText(text).first().waitFor()
}

describe.skipIf(!hasBrowser)('scenarios', () => {
  it('opens with a scenario that shows a stale list, and a 504 that is retried', async () => {
    const lab = await openLab('lab')
    const { page } = lab
    expect(await page.getByRole('combobox', { name: 'Scenario' }).inputValue()).toBe('timeout-then-retry')
    await runWith(lab, '0 freeze', SESSION, '504 cache')
    await page.getByRole('region', { name: SESSION }).locator('.sent').nth(2).waitFor()
    expect(await labResponses(page, PLAIN)).toEqual(['201', '200 stale'])
    expect((await labResponses(page, SESSION)).slice(0, 2)).toEqual(['201', '504'])
  })

  it.each(Object.keys(CLIENT_VARIABLES))('runs the same %s code with and without a session', async (client) => {
    const lab = await openLab(`lab/write-then-list/${client}`)
    await run(lab)
    expect(await loggedLines(lab.page, SESSION)).toEqual(['found ["settings"]'])
    expect(await lab.violations('#panel')).toEqual([])
    await runWith(lab, '0 freeze', PLAIN, 'found []')
  })

  it('runs against two API servers in turn, where the browser is anonymous', async () => {
    const lab = await openDashboard((await startKind()).url, { hash: 'lab/replicas/client-node' })
    const { page } = lab
    await run(lab)
    expect(await loggedLines(page, SESSION)).toEqual([1, 2, 3, 4].map((read) => `read ${read} ["settings"]`))
    await runWith(lab, '0 replica freeze?resource=configmaps', PLAIN, 'read 4')
    expect(await loggedLines(page, PLAIN)).toEqual([
      'read 1 []',
      'read 2 ["settings"]',
      'read 3 []',
      'read 4 ["settings"]',
    ])
    expect(await labResponses(page, PLAIN)).toEqual(['201', '200 stale', '200', '200 stale', '200'])
  })

  it('plays the schedule of a link on each side', async () => {
    const lab = await openLab('lab')
    const { page, followLink } = lab
    await lab.button('Run').waitFor()
    // The crash restarts the code.
    await followLink(labLink('controller/fetch', { schedule: '2 crash' }))
    await page.getByText('This code came from a link').waitFor()
    await run(lab)
    expect(await loggedLines(page, PLAIN)).toEqual(['schedule: 2 crash', 'created a pod', 'pod exists'])
    await page.getByRole('textbox', { name: 'Schedule' }).fill('2 stale')
    await run(lab)
    expect(await loggedLines(page, SESSION)).toEqual(['schedule: 2 stale', 'created a pod', 'pod exists'])
    await runWith(lab, '', SESSION, 'schedule: 2 stale')
    await expect
      .poll(() => loggedLines(page, PLAIN), POLL)
      .toEqual(['schedule: 2 stale', 'created a pod', 'created a pod'])
    expect(await labResponses(page, PLAIN)).toEqual(['200', '201', '200 stale', '201'])
  })
})

describe.skipIf(!hasBrowser)('each side', () => {
  it('gets all twelve 429s of the throttling scenario', async () => {
    // The scenario's last control would race with the retries on a busy machine.
    const lab = await openLab(labLink('herd/fetch', { meanwhile: SCENARIOS['herd']!.meanwhile.split('\n')[0] }))
    await run(lab)
    expect(await loggedLines(lab.page, PLAIN)).toEqual(['0 of 10 succeeded'])
    expect(await loggedLines(lab.page, SESSION)).toEqual(['10 of 10 succeeded'])
    expect((await labResponses(lab.page, SESSION)).filter((status) => status === '429')).toHaveLength(12)
  })

  it.each([
    ['gets an injected 403', 'fetch(maps)', '0 failNext?status=403', '403'],
    ['can create the same Namespace', "fetch('/api/v1/namespaces', json({ metadata: { name: 'team' } }))", '', '201'],
  ])('%s', async (_, call, meanwhile, status) => {
    const code = `console.log((await ${call}).status)`
    const lab = await openLab(labLink('write-then-list/fetch', { code, meanwhile }))
    await run(lab)
    for (const side of [PLAIN, SESSION]) expect(await loggedLines(lab.page, side)).toEqual([status])
  })
})

describe.skipIf(!hasBrowser)("the user's server", () => {
  it.each(Object.keys(SCENARIOS))('keeps its objects, watches, faults, latency and freeze during %s', async (name) => {
    const { url, server } = await startServer()
    const watch = await fetch(`${url}${MAPS}?watch=true`)
    const events = watch.body!.pipeThrough(new TextDecoderStream()).getReader()
    server.control.freeze({ resource: 'secrets' })
    server.control.latency(5, { resource: 'secrets' })
    server.control.failNext({ status: 503, match: { verb: 'list' } })
    const faults = async (): Promise<unknown> => (await server.fetch('/_freshread/dashboard/faults')).json()
    const faultsBefore = await faults()
    const { page, button } = await openDashboard(url, { hash: `lab/${name}` })
    await button('Run').click()
    await page.locator('.lab .sent').first().waitFor()
    await post(server, MAPS, { metadata: { name: 'during' } })
    await button('Run').waitFor()
    expect(await page.getByRole('alert').allTextContents()).toEqual([])
    expect((await events.read()).value).toContain('"name":"during"')
    expect((await server.fetch(`${MAPS}/during`, { method: 'DELETE' })).status).toBe(200)
    expect((await events.read()).value).toContain('"DELETED"')
    await events.cancel()
    expect(server.journal.entries().map(({ verb }) => verb)).toEqual(['watch', 'create', 'delete'])
    expect(await faults()).toEqual(faultsBefore)
    expect(await server.control.state()).toMatchObject({ resources: { secrets: { frozen: true } } })
  })

  it('is unchanged after a reload during a run', async () => {
    const { url, server } = await startServer()
    const { page, button } = await openDashboard(url, {
      hash: labLink('write-then-list/axios', { meanwhile: '0 freeze' }),
    })
    const before = await server.control.state()
    await button('Run').click()
    await page.getByText('found []').waitFor()
    await page.reload()
    expect(await server.control.state()).toEqual(before)
  })

  it.each([
    [`await fetch('${SECRETS}')`, 'The lab has no network'],
    [`const request = new XMLHttpRequest(); request.open('GET', '${SECRETS}', false); request.send()`, 'error: '],
  ])('is out of reach of %s', async (code, message) => {
    const { url, server } = await startServer()
    const lab = await openDashboard(url, { hash: labLink('write-then-list/axios', { code }) })
    await run(lab)
    expect(await loggedLines(lab.page, PLAIN)).toEqual([expect.stringContaining(message)])
    expect(server.journal.entries()).toEqual([])
  })
})

describe.skipIf(!hasBrowser)('a run', () => {
  it.each([
    'while (true);',
    'while (true) await fetch(maps)',
    'while (true) console.log(1)',
    'await new Promise(() => {})',
  ])('can be stopped in %s', async (loop) => {
    const { page, button } = await openCode(`console.log('begun'); ${loop}`)
    await button('Run').dblclick()
    await page.getByText('begun', { exact: true }).first().waitFor()
    await button('Stop').click()
    await page.getByRole('alert').getByText('Stopped.').waitFor()
    await button('Run').waitFor()
    expect((await loggedLines(page, PLAIN))[0]).toBe('begun')
  })

  it('prints errors and values that JSON cannot hold', async () => {
    const lab = await openCode(`console.error('bad', new Error('first'))
console.warn({ cause: new TypeError('second') }, undefined, 1n, new Set([1]))
const cycle = {}; cycle.self = cycle; console.log(cycle)
throw 'third'`)
    await run(lab)
    expect(await loggedLines(lab.page, PLAIN)).toEqual([
      'error: bad first',
      '{"cause":"second"} undefined 1 [1]',
      '[an object that contains itself]',
      'error: third',
    ])
  })

  it("lets the code declare the names of the lab's variables", async () => {
    const lab = await openCode(`const pods = 1; let names = 2; class json {}; var all = maps.split('/').at(-1)
console.log(pods, names, json.name, all) // a last comment`)
    await run(lab)
    expect(await loggedLines(lab.page, PLAIN)).toEqual(['1 2 json configmaps'])
  })

  it("keeps the code's 'use strict', and the scope of a function", async () => {
    const lab = await openCode(`'use strict'; var f = 1; function f() {}
console.log(f, (function () { return this })())`)
    await run(lab)
    expect(await loggedLines(lab.page, PLAIN)).toEqual(['1 undefined'])
  })

  it('names a missing await', async () => {
    const lab = await openCode("axios.get(pods + '?resourceVersion=999999')", 'axios')
    await run(lab)
    expect(await lab.page.getByText('Await each request').count()).toBe(2)
  })

  it.each(['Code', 'Timed controls', 'Schedule'])('is marked as outdated while %s differs', async (name) => {
    const lab = await openCode("console.log('old')")
    const field = lab.page.getByRole('textbox', { name })
    const notice = lab.page.getByText('These results are from before your last edit')
    await run(lab)
    expect(await notice.count()).toBe(0)
    await field.fill({ Code: '1', Schedule: '1 stale' }[name] ?? '0 thaw')
    await notice.waitFor()
    expect(await loggedLines(lab.page, PLAIN)).toEqual(['old'])
    await run(lab)
    expect(await notice.count()).toBe(0)
  })

  it('says when it leaves out lines', async () => {
    const lab = await openCode('for (let i = 0; i < 1000; i++) console.log(i)')
    await run(lab)
    expect((await loggedLines(lab.page, PLAIN)).slice(499)).toEqual(['499', 'Only the first 500 lines are shown.'])
  })

  it.each([
    [{ meanwhile: '0 freeze\n0.1 thwa' }, '“0.1 thwa”: no such control operation: thwa'],
    [{ meanwhile: 'thaw' }, '“thaw”: expected seconds and a control route'],
    [{ schedule: '2 stael' }, 'stael'],
    [{ code: 'await (' }, 'Unexpected token'],
    [{ code: 'const n: number = 1' }, 'The lab accepts only JavaScript'],
    [{ code: "Promise.reject(new Error('unhandled')); await new Promise(() => {})" }, 'unhandled'],
    [{ code: "setTimeout(() => { throw new Error('uncaught') }); await new Promise(() => {})" }, 'uncaught'],
  ])('ends with the reason for %j', async (changes, message) => {
    const lab = await openLab(labLink('write-then-list/fetch', changes))
    await run(lab)
    expect(await lab.page.getByRole('alert').textContent()).toContain(message)
  })

  it('leaves no transcript behind for another scenario, client or run', async () => {
    const lab = await openCode("console.log('old')")
    const { page } = lab
    const choose = (name: string, value: string) => () => page.getByRole('combobox', { name }).selectOption(value)
    const runInvalid = async (): Promise<void> => {
      await page.getByRole('textbox', { name: 'Schedule' }).fill('nonsense')
      await run(lab)
      await page.getByRole('textbox', { name: 'Schedule' }).fill('')
    }
    for (const change of [runInvalid, choose('Client', 'axios'), choose('Scenario', 'herd')]) {
      await run(lab)
      expect(await loggedLines(page, PLAIN)).toEqual(['old'])
      await change()
      expect(await loggedLines(page, PLAIN)).toEqual([])
    }
  })
})

describe.skipIf(!hasBrowser)('edits and links', () => {
  it('keeps an edit through changes of the tab, client and scenario, and copies it in the link', async () => {
    const { page, button, openTab } = await openLab('lab/write-then-list/axios')
    const code = page.getByRole('textbox', { name: 'Code' })
    const edit = "console.log('50% / ü')"
    await code.fill(edit)
    await page.getByRole('textbox', { name: 'Schedule' }).fill('2 stale')
    await openTab('Lab')
    await openTab('Journal')
    await openTab('Lab')
    await page.getByRole('combobox', { name: 'Client' }).selectOption('fetch')
    await page.getByRole('combobox', { name: 'Scenario' }).selectOption('herd')
    await code.getByText('fetch').waitFor()
    await page.getByRole('combobox', { name: 'Scenario' }).selectOption('write-then-list')
    await code.getByText(edit).waitFor()
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await button('Copy link').click()
    await page.getByText('The link includes').waitFor()
    const link = await page.evaluate(() => navigator.clipboard.readText())
    expect(link).toBe(page.url())
    await page.goto('about:blank')
    await page.goto(link)
    await code.getByText(edit).waitFor()
    expect(await page.getByRole('textbox', { name: 'Schedule' }).inputValue()).toBe('2 stale')
    await button('Discard edits').click()
    await code.getByText('await fetch(maps, json').waitFor()
  })

  it.each([false, true])('keeps the newer edit after Back (reloaded in between: %s)', async (isReloaded) => {
    const { page, openTab } = await openLab('lab/write-then-list/axios')
    const code = page.getByRole('textbox', { name: 'Code' })
    await code.fill('// older')
    await openTab('Journal')
    await openTab('Lab')
    await code.getByText('// older').waitFor()
    await code.fill('// newer')
    await page.waitForURL(/newer/)
    if (isReloaded) await page.reload()
    await code.getByText('// newer').waitFor()
    await page.goBack()
    await code.waitFor({ state: 'detached' })
    await page.goBack()
    await code.getByText('// newer').waitFor()
    expect(page.url()).toContain('newer')
  })

  it('opens a link over an edit, and returns to the edit after Back', async () => {
    const { page, followLink } = await openLab('lab/write-then-list/axios')
    const code = page.getByRole('textbox', { name: 'Code' })
    await code.fill('// mine')
    await followLink(labLink('write-then-list/axios', { code: '// theirs' }))
    await code.getByText('// theirs').waitFor()
    await page.goBack()
    await code.getByText('// mine').waitFor()
    await page.goForward()
    await code.getByText('// theirs').waitFor()
    await page.getByText('This code came from a link').waitFor()
  })

  it('asks before a reload discards an edit that is not in the URL', async () => {
    const { page, button, openTab } = await openLab('lab/write-then-list/axios')
    const schedule = page.getByRole('textbox', { name: 'Schedule' })
    const scenario = page.getByRole('combobox', { name: 'Scenario' })
    const questions = answerQuestions(page, false)
    const expectQuestions = async (count: number): Promise<void> => {
      await page.evaluate('location.reload()')
      await expect.poll(() => questions, POLL).toHaveLength(count)
    }
    await schedule.fill('2 stale')
    await page.waitForURL(/stale/)
    await page.reload()
    await expect.poll(() => schedule.inputValue(), POLL).toBe('2 stale')
    await openTab('Journal')
    await expectQuestions(1)
    await openTab('Lab')
    await scenario.selectOption('herd')
    await expectQuestions(2)
    await scenario.selectOption('write-then-list')
    await button('Discard edits').click()
    await openTab('Journal')
    await page.reload()
    expect(questions).toEqual(['beforeunload', 'beforeunload'])
  })

  it('says that a link is cut, also on a phone', async () => {
    const hash = labLink('controller/fetch', { code: 'console.log(1)' }).slice(0, -5)
    const { page, violations } = await openDashboard((await startServer()).url, {
      hash,
      viewport: { width: 390, height: 844 },
    })
    await page.getByRole('alert').getByText('This link is cut off').waitFor()
    expect(await page.evaluate(clippedContent)).toEqual([])
    expect(await violations('#panel')).toEqual([])
  })
})

describe.skipIf(!hasBrowser)('what the lab says', () => {
  it.each(['v1: 2 crash', ' v1:2  crash '])('plays the schedule %j', async (schedule) => {
    const lab = await openLab(labLink('controller/fetch', { schedule }))
    await run(lab)
    expect(await loggedLines(lab.page, PLAIN)).toEqual(['schedule: 2 crash', 'created a pod', 'pod exists'])
  })

  it.each([
    ['Scenario', 'herd', 'Code'],
    ['Scenario', 'herd', 'Timed controls'],
    ['Client', 'fetch', 'Code'],
  ])('does not undo a change of the %s to %s in %s', async (name, value, label) => {
    const { page } = await openLab('lab/write-then-list/axios')
    const editor = page.getByRole('textbox', { name: label })
    await editor
      .getByText(/freeze|axios/)
      .first()
      .waitFor()
    await page.getByRole('combobox', { name }).selectOption(value)
    await editor
      .getByText(/failNext|Array\.from|fetch/)
      .first()
      .waitFor()
    const text = await editor.innerText()
    await editor.press('x')
    await editor.press('Control+z')
    await editor.press('Control+z')
    expect(await editor.innerText()).toBe(text)
  })

  it('waits in until() for a time after the last control', async () => {
    const code = "await until(1.5); console.log('done')"
    const lab = await openLab(labLink('write-then-list/fetch', { code, meanwhile: '0.1 thaw' }))
    await run(lab)
    const time = await lab.page.getByRole('region', { name: PLAIN }).locator('.said .at').textContent()
    expect(time).toMatch(/^(1\.[5-9]|[2-9]\.|\d\d+\.)\d+ s$/)
  })

  it("shows each control, on the code's clock", async () => {
    // The slow controls of second 0 must not use up the time before the next one.
    const meanwhile = `${'0 restart\n'.repeat(5)}1 freeze\n600 thaw`
    const lab = await openLab(labLink('write-then-list/fetch', { code: "await until(1); console.log('a')", meanwhile }))
    await run(lab)
    const side = lab.page.getByRole('region', { name: SESSION })
    expect(await side.locator('li > :last-child').allTextContents()).toEqual([
      ...Array(5).fill('control: 0 restart'),
      'control: 1 freeze',
      'a',
      'control: 600 thaw (early, because the code has ended)',
    ])
    expect(await side.locator('.at').nth(5).textContent()).toMatch(/^\d+\.\d+ s$/)
  })

  it('warns after a reload only of code that came from a link', async () => {
    const { page } = await openCode('// theirs')
    const code = page.getByRole('textbox', { name: 'Code' })
    const warning = page.getByText('This code came from a link')
    await warning.waitFor()
    await page.reload()
    await warning.waitFor()
    await code.fill('// mine')
    await page.waitForURL(/mine/)
    await page.reload()
    await code.getByText('// mine').waitFor()
    expect(await warning.count()).toBe(0)
  })
})

describe.skipIf(!hasBrowser)('the order of steps on a busy machine', () => {
  const BUSY = 'for (const end = Date.now() + 1500; Date.now() < end; );'
  const SLEEP = 'await new Promise((resolve) => setTimeout(resolve, 1500));'
  const stepsOf = (page: Page, side: string): Promise<string[]> =>
    page.getByRole('region', { name: side }).locator('li > :last-child').allTextContents()

  it.each([BUSY, SLEEP])('has the thaw after the scheduled freeze, if the code starts with %s', async (start) => {
    const lab = await openLab(labLink('controller/fetch', { code: start + SCENARIOS['controller']!.code.fetch }))
    await run(lab)

    const steps = (await stepsOf(lab.page, SESSION)).filter((step) => /^(schedule|control)/.test(step))
    expect(steps).toEqual([expect.stringContaining('2 stale'), 'control: 1 thaw'])
    expect(await loggedLines(lab.page, PLAIN)).toEqual(['schedule: 2 stale', 'created a pod', 'created a pod'])
  })

  it('has the thaw after the first requests', async () => {
    const lab = await openLab(
      labLink('write-then-list/fetch', { code: BUSY + SCENARIOS['write-then-list']!.code.fetch }),
    )
    await run(lab)

    expect(await loggedLines(lab.page, PLAIN)).toEqual(['found []'])
  })

  it('does not hold a thaw that other controls follow', async () => {
    const code = "await (await fetch(maps + '?watch=true')).text(); console.log('done')"
    const lab = await openLab(labLink('controller/fetch', { code, meanwhile: '0.2 thaw\n1 dropWatches?clean=true' }))
    await run(lab)

    expect(await loggedLines(lab.page, PLAIN)).toEqual(['done'])
  })

  it('does not hold a thaw that the code waits for', async () => {
    const lab = await openLab(labLink('controller/fetch', { code: "await until(1); console.log('done')" }))
    await run(lab)

    expect(await stepsOf(lab.page, PLAIN)).toEqual(['control: 1 thaw', 'done'])
  })
})
