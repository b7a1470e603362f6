import { afterAll, beforeAll, expect, test } from 'vitest'
import { allCases } from './cases.ts'
import { CaseRunner } from './run-case.ts'
import { WorkCounter } from './work.ts'

/*
 * An input that is four times as large may cause little more than four times the work. These are the cases of
 * `pnpm suite bounds` that a careless loop would make expensive. The test counts executed code blocks instead of time.
 */
const NAMES = [
  'body in YAML: aliases',
  'body in YAML: chained merges',
  'body in YAML: a merge of many',
  'body in YAML: double quotes',
  'body in YAML: one key',
  'body in JSON: owners in control',
  'merge-patch+json: keys',
  'json-patch+json: many copy',
  'json-patch+json: many add to a new list',
  'strategic-merge-patch+json: many containers',
  'strategic-merge-patch+json: an order with them',
  'apply: many managers',
  'schema: list map keys',
  'schema: a pattern of letters',
  'custom resource: a pattern that nearly fits',
  'custom resource: a set',
  'io.k8s.api.core.v1.ResourceRequirements.claims: different',
  'io.k8s.api.storage.v1.StorageClass.allowedTopologies: different',
  'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinitionSpec.versions: null',
]
const SMALL = 4_000
const TIMES = 4

const cases = new Map(allCases().map((one) => [one.name, one]))
const runner = new CaseRunner()
const counter = new WorkCounter()
beforeAll(() => counter.start())
afterAll(async () => {
  counter.close()
  await runner.close()
})

async function workOf(name: string, bytes: number): Promise<number> {
  await runner.run(cases.get(name)!, 100)
  await counter.take()
  await runner.run({ ...cases.get(name)!, before: undefined }, bytes)
  return counter.take()
}

test.each(NAMES)('%s: work grows with the size', async (name) => {
  const [less, more] = [await workOf(name, SMALL), await workOf(name, SMALL * TIMES)]
  expect(more / less).toBeLessThan(TIMES * 1.3)
})
