import * as msw from 'msw-v2.7'
import * as node from 'msw-v2.7/node'
import { vi } from 'vitest'
import { describeOwnServer } from '../../../test/own-msw-server.ts'

vi.mock('msw', () => import('msw-v2.7'))

describeOwnServer(msw as never, node as never)
