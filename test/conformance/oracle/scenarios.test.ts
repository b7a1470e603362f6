import { describe, expect, it } from 'vitest'
import { loadScenarios } from '../scenarios.ts'
import { writtenScenarios } from './scenarios.ts'

const recordings = new Map(loadScenarios().map((recording) => [recording.name, recording]))

describe('a recording holds the steps of the scenario that it was made from', async () => {
  it.each((await writtenScenarios()).map((scenario) => [scenario.name, scenario] as const))('%s', (name, scenario) => {
    const written: unknown = JSON.parse(JSON.stringify(scenario))
    expect(recordings.get(name)).toEqual({ ...(written as object), expect: expect.any(Array) })
  })
})
