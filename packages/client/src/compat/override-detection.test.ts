import { expect, it } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { OBJECT } from '../../test/support/stubs/scripted-session.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { callsInherited } from './override-detection.ts'

it.each([
  'return super.run(call)',
  'return super\n  .run(call)',
  "return super['run'](call)",
  'return _super.prototype.run.call(this, call)',
  'return _superPropGet(Audited, "run", this, 3)([call])',
  'return __superGet(Audited.prototype, this, "run").call(this, call)',
  'log("https://host"); return super.run(call)',
  "/* it's */ return super.run(call) // it's",
  'const quote = /["\'`/*]/; return super.run(call) /* " */',
  'const half = a / 2; return super.run(call, b / 2)',
  'return `${{ a: `}` }.a} // ${await super.run(call)}`',
])('finds the inherited call in %j', (source) => {
  expect(callsInherited(source, 'run')).toBe(true)
})

it.each([
  '// unlike super.run(call)\nreturn job()',
  '/* unlike\nsuper.run(call) */',
  'throw new Error("do not call super.run()")',
  "log('it\\'s not super.run()')",
  'log(`${job} is not\nsuper.run()`)',
  'log(`${`super.run()`}`)',
  'return /super.run()/.test(job)',
  'return super.run$(job) + super.runAll(job)',
])('finds no inherited call in %j', (source) => {
  expect(callsInherited(source, 'run')).toBe(false)
})

it('does not call an unrelated run that mentions super.run', async () => {
  expectWarning('Jobs.run() does not call super.run()')
  const jobs: unknown[] = []
  class Jobs extends FreshReadSession {
    override run(job: unknown): void {
      // Unrelated to super.run().
      jobs.push(job, 'super.run()')
    }
  }
  const response = await wrapFetch(async () => Response.json({}), new Jobs())(OBJECT)
  expect([response.status, jobs]).toEqual([200, []])
})
