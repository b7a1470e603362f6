// @vitest-environment happy-dom
import './session-matrix.real.test.ts'
