// Checks of arguments that no feature's own tests reach.
import { expect, it } from 'vitest'
import { stubClient } from '../test/support/stubs/stub-client.ts'
import { wrapFetch } from './fetch.ts'
import { Controller, KubeCache, execInPod, matchFields, matchLabels, podLogs } from './index.ts'
import { portForward } from './node.ts'

const { kube } = stubClient(() => expect.unreachable())
const pods = kube.resource('v1', 'pods', { namespace: 'shop' })
const view = new KubeCache().of(pods)
const controller = (): Controller => new Controller({ for: view, reconcile: async () => {} })
const wrong = (value: unknown): never => value as never

it.each<[message: string, call: () => unknown]>([
  ['the first argument must be a fetch function', () => wrapFetch(wrong(kube.session), kube.session)],
  ['option "reconcile" is required', () => new Controller(wrong({ for: view }))],
  ['expected a function that returns keys, got "a"', () => controller().watches(view, wrong('a'))],
  ['expected a key such as "namespace/name", got 1', () => controller().enqueue(wrong(1))],
  ['Invalid field "a,b"="c"', () => matchFields({ 'a,b': 'c' })],
  ['Invalid field "spec.replicas"=1', () => matchFields({ 'spec.replicas': wrong(1) })],
  ['Invalid label "replicas"=1', () => matchLabels({ replicas: wrong(1) })],
  ['command must be an array of strings', () => execInPod(pods, 'web', wrong('ls -l'))],
  ['command must be an array of strings', () => execInPod(pods, 'web', wrong(['sleep', 1]))],
  ['followPodLogs() follows', () => podLogs(pods, 'web', wrong({ follow: true }))],
  ['Expected a client for pods', () => podLogs(wrong(kube.resource('v1', 'nodes')), 'web')],
  ['expected a client for pods or services', () => portForward(wrong(kube.resource('v1', 'nodes')), 'web', 80)],
  ['"address" must be an IP address or a host name', () => portForward(pods, 'web', 80, { address: '' })],
  ['"localPort" must be an integer from 0 to 65535', () => portForward(pods, 'web', 80, { localPort: 65_536 })],
  ['"localPort" must be an integer from 0 to 65535', () => portForward(pods, 'web', 80, { localPort: 1.5 })],
  ['"localPort" must be an integer from 0 to 65535', () => portForward(pods, 'web', 80, { localPort: -1 })],
  ['createOrUpdate: metadata.name is missing', () => pods.createOrUpdate({}, () => {})],
  ['createOrUpdate: mutate must be a function', () => pods.createOrUpdate({ metadata: { name: 'a' } }, wrong({}))],
  [
    '"headers" must return an object',
    () =>
      stubClient(() => expect.unreachable(), { headers: () => wrong('Bearer a') })
        .kube.resource('v1', 'nodes')
        .get('a'),
  ],
])('throws a TypeError that says: %s (%#)', async (message, call) => {
  await expect(async () => call()).rejects.toMatchObject({
    name: 'TypeError',
    message: expect.stringContaining(message),
  })
})
