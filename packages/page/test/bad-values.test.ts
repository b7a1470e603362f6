// The editor's messages for values that the server cannot decode, in Chromium.
import { describe, expect, it } from 'vitest'
import { POLL, setUpBrowser } from './dashboard.ts'
import { workload } from './demo-workloads.ts'
import { openObjects, WIDGETS } from './editing.ts'

const hasBrowser = await setUpBrowser()

const APP = 'spec.template.spec.containers[app]'
const env = (value: unknown): object => ({
  env: [
    { name: 'HOST', value: 'a' },
    { name: 'PORT', value },
  ],
})

/** The spec and the container of a Deployment, and the message. */
const CASES: readonly (readonly [object, object, string])[] = [
  [
    {},
    { resources: { limits: { cpu: 1, memory: '1GB' } } },
    `"${APP}.resources.limits.memory" must be a quantity, such as 500m, 512Mi or 1G, but it is "1GB".`,
  ],
  [
    {},
    { resources: { requests: { 'example.com/gpu': 'one' } } },
    `"${APP}.resources.requests.example.com/gpu" must be a quantity`,
  ],
  [
    { selector: { matchLabels: { app: 'web', capacity: 'spot' } } },
    { resources: { limits: { memory: '512MB' } } },
    `"${APP}.resources.limits.memory" must be a quantity`,
  ],
  [{}, env(8080), `"${APP}.env[PORT].value" must be a string, so quote it in YAML.`],
  [{}, env(true), `"${APP}.env[PORT].value" must be a string, so quote it in YAML.`],
  [{}, env({ a: 1 }), `"${APP}.env[PORT].value" must be a string. For text`],
  [{}, { args: ['--port', 80] }, `"${APP}.args[1]" must be a string`],
  [{}, { livenessProbe: { httpGet: { port: 80, path: 1 } } }, `"${APP}.livenessProbe.httpGet.path" must be a string`],
  [{ replicas: '2' }, {}, '"spec.replicas" must be a whole number, without quotes.'],
  [{ paused: 'true' }, {}, '"spec.paused" must be true or false, without quotes.'],
  [
    { selector: { matchLabels: { app: 'web', version: 2 } } },
    {},
    '"spec.selector.matchLabels.version" must be a string',
  ],
]

describe.skipIf(!hasBrowser)('a value that the server cannot decode', () => {
  it.each(['Apply', 'Create', 'Create with several objects'])('is named after %s', async (action) => {
    const { button, paste, outcome, openObject } = await openObjects(
      [workload('Deployment', 'web')],
      'deployments.apps',
    )
    await (action === 'Apply' ? openObject('web') : button('New').click())
    const before = action.endsWith('objects') ? '{ apiVersion: v1, kind: Secret, metadata: { name: a } }\n---\n' : ''
    for (const [spec, container, message] of CASES) {
      await paste(before + JSON.stringify(workload('Deployment', 'web', spec, container)))
      await button(action.split(' ')[0]!).click()

      await expect.poll(() => outcome.textContent(), POLL).toContain(message)
    }
  })

  it.each([
    [
      'apiVersion: example.com/v1, kind: Widget, metadata: { name: a, labels: { v: 1 } }',
      '"metadata.labels.v" must be a string',
    ],
    [
      'apiVersion: v1, kind: LimitRange, metadata: { name: a }, spec: { limits: [{ type: Pod, max: { memory: 1GB } }] }',
      '"spec.limits[0].max.memory" must be a quantity',
    ],
  ])('is named in { %s }', async (fields, message) => {
    const { button, paste, outcome } = await openObjects([WIDGETS], 'configmaps')
    await button('New').click()
    await paste(`{ ${fields} }`)
    await button('Create').click()

    await expect.poll(() => outcome.textContent(), POLL).toContain(message)
  })
})
