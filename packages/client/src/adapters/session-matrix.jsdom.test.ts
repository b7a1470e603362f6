// @vitest-environment jsdom
import './session-matrix.real.slow.test.ts'
