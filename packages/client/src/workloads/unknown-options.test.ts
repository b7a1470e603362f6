import { readFileSync, readdirSync } from 'node:fs'
import { describe, expect, it, onTestFinished } from 'vitest'
import { statusResponse, stubClient } from '../../test/support/stubs/stub-client.ts'
import * as client from '../index.ts'

type Call = (kube: client.KubeClient, options: never) => unknown

const POD = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', namespace: 'default', uid: 'a' } }
const pods = (kube: client.KubeClient) => kube.resource('v1', 'pods').in('default')
const jobs = (kube: client.KubeClient) => kube.resource('batch/v1', 'jobs').in('default')
const deployments = (kube: client.KubeClient) => kube.resource('apps/v1', 'deployments').in('default')

const CALLS: Record<string, Call> = {
  attachToPod: (kube, options) => client.attachToPod(pods(kube), 'a', options),
  evictPod: (kube, options) => client.evictPod(pods(kube), 'a', options),
  execInPod: (kube, options) => client.execInPod(pods(kube), 'a', ['true'], options),
  explainReadiness: (kube, options) => client.explainReadiness(pods(kube), POD, options),
  followLogs: (kube, options) => client.followLogs(pods(kube), 'a', options).next(),
  followPodLogs: (kube, options) => client.followPodLogs(pods(kube), 'a', options).next(),
  podLogs: (kube, options) => client.podLogs(pods(kube), 'a', options),
  waitFor: (kube, options) => client.waitFor(pods(kube), 'a', Boolean, options),
  waitForCondition: (kube, options) => client.waitForCondition(pods(kube), 'a', 'Ready', options),
  waitForDeletion: (kube, options) => client.waitForDeletion(pods(kube), 'a', options),
  waitForJob: (kube, options) => client.waitForJob(jobs(kube), 'a', options),
  waitForManifests: (kube, options) => client.waitForManifests(kube, POD, options),
  waitForRollout: (kube, options) => client.waitForRollout(deployments(kube), 'a', options),
}
const WITHOUT_OPTIONS = ['JobFailedError', 'readinessOf']

/** Expects a TypeError with this message, and neither a request nor a warning. */
async function expectRefusal(name: string, options: unknown, message: RegExp): Promise<void> {
  const { kube, requests, warnings } = stubClient(() => statusResponse(403))
  onTestFinished(() => kube.close())
  const call = async (): Promise<unknown> => CALLS[name]!(kube, options as never)
  await expect(call()).rejects.toMatchObject({ name: 'TypeError', message: expect.stringMatching(message) })
  expect(requests).toEqual([])
  expect(warnings).toEqual([])
}

it('covers every function that an entry point exports from this folder', () => {
  const source = new URL('..', import.meta.url)
  const names = readdirSync(source)
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [
      ...readFileSync(new URL(file, source), 'utf8').matchAll(/export \{([^}]+)\} from '.\/workloads/g),
    ])
    .flatMap(([, list]) => list!.match(/\w+/g)!)
  expect(names.toSorted()).toEqual([...Object.keys(CALLS), ...WITHOUT_OPTIONS].toSorted())
})

describe.each(Object.keys(CALLS))('%s throws before it sends', (name) => {
  it.each<[string, unknown, RegExp]>([
    ['a misspelt option', { singal: AbortSignal.abort() }, /unknown option "singal"; did you mean "signal"\?/],
    ['an unrelated option', { xyzzy: 1 }, /unknown option "xyzzy"; the options are .*signal/],
    ['a bare signal', new AbortController().signal, /Pass \{ signal \}/],
    ['a bare duration', 100, /Pass \{ timeoutMs: 100 \}/],
  ])('for %s', (_, options, message) => expectRefusal(name, options, message))

  if (name !== 'waitForManifests')
    it('for a namespace', () => expectRefusal(name, { namespace: 'shop' }, /"namespace".*call \.in\("shop"\)/))
})

it('waitFor names timeoutMs for the option timeout', () =>
  expectRefusal('waitFor', { timeout: 100 }, /^waitFor: unknown option "timeout"; did you mean "timeoutMs"\?$/))

it.each(['podLogs', 'followPodLogs'])('%s throws before it waits for the start', (name) =>
  expectRefusal(name, { waitForStart: true, tail: 5 }, /did you mean "tailLines"/),
)
