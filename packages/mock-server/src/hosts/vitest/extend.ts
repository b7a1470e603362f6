import { test as base, type TestAPI } from 'vitest'

type Fixtures = Readonly<Record<string, unknown>>

/**
 * Calls `test.extend`, and ensures that a later override of `kubeOptions` reaches the fixtures that depend on it.
 * Before version 4.1, vitest binds a fixture's dependencies when the fixture is declared. In those versions, which lack
 * `test.override`, overriding `kubeOptions` therefore declares all fixtures again.
 */
export function extendTest(fixtures: Fixtures): TestAPI {
  const test = extend(base, fixtures)
  return 'override' in base ? test : redeclaring(test, fixtures)
}

function extend(test: TestAPI, fixtures: Fixtures): TestAPI {
  return test.extend(fixtures as never) as TestAPI
}

function redeclaring(test: TestAPI, declared: Fixtures): TestAPI {
  const inherit = test.extend.bind(test) as (fixtures: Fixtures) => TestAPI
  return Object.assign(test, {
    extend(added: Fixtures): TestAPI {
      const all = { ...declared, ...added }
      if (!('kubeOptions' in added)) return redeclaring(inherit(added), all)
      // The new `kubeOptions` may be a fixture function that reads the previous `kubeOptions`. Declare the previous value
      // on `parent` to make that possible, unless that value is itself a function.
      const { kubeOptions } = declared
      const parent = typeof kubeOptions === 'function' ? base : extend(base, { kubeOptions })
      return redeclaring(extend(parent, all), all)
    },
  })
}
