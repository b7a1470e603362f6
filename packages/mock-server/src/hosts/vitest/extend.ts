import { test as base, type TestAPI } from 'vitest'

type Fixtures = Readonly<Record<string, unknown>>

/**
 * `test.extend`, where a later override of `kubeOptions` reaches the fixtures that depend on it. Before 4.1, which added
 * `test.override`, vitest binds dependencies when a fixture is declared, so an override must declare them all again.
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
      // Keep the previous `kubeOptions` in the parent, because an override may depend on the value that it replaces.
      const { kubeOptions } = declared
      const parent = typeof kubeOptions === 'function' ? base : extend(base, { kubeOptions })
      return redeclaring(extend(parent, all), all)
    },
  })
}
