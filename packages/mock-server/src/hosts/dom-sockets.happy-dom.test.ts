// @vitest-environment happy-dom
import { testDomSockets } from '../../test/dom-sockets.ts'

testDomSockets()
