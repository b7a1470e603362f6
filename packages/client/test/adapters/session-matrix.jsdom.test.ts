// @vitest-environment jsdom
import './session-matrix.real.test.ts'
