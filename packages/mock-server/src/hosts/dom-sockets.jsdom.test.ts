// @vitest-environment jsdom
import { testDomSockets } from '../../test/dom-sockets.ts'

testDomSockets()
