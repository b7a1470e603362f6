import * as msw from 'msw'
import * as node from 'msw/node'
import { describeOwnServer } from '../../../test/own-msw-server.ts'

describeOwnServer(msw, node)
