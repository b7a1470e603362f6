import { describeFailClosed } from '../../../test/fail-closed.ts'
import { test } from '../vitest.ts'

describeFailClosed('the fixture', { start: () => undefined, decides: 'mock server', test })
