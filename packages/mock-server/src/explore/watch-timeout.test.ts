import { KubeClient } from '@freshread/client'
import { expect, it } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { explore } from './explore.ts'

it("does not count the client's watch timeout as a timer of the program", async () => {
  expectWarning('never injected')
  const schedules = new Set<string>()
  await explore({
    async run({ fetch, schedule }) {
      schedules.add(schedule)
      const maps = new KubeClient({ baseURL: 'http://kube.test', fetch }).resource('v1', 'configmaps').in('default')
      const watch = maps.watch({ timeoutSeconds: 10, fieldSelector: 'metadata.name=a' })
      await Promise.all([watch.next(), maps.apply({ metadata: { name: 'a' } }, { fieldManager: 'test' })])
      await watch.return()
    },
    eventually() {},
    schedules: { faults: ['slow'], seed: 1 },
  })
  expect([...schedules].filter((schedule) => schedule.includes('slow'))).toEqual([])
})
