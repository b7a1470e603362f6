import * as msw from 'msw-v2'
import * as node from 'msw-v2/node'
import { vi } from 'vitest'
import { describeOwnServer } from '../../../test/own-msw-server.ts'

vi.mock('msw', () => import('msw-v2'))

describeOwnServer(msw as never, node as never)
