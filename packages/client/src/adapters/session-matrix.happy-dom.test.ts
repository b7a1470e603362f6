// @vitest-environment happy-dom
import './session-matrix.real.slow.test.ts'
