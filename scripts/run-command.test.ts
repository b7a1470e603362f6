import { expect, it } from 'vitest'
import { runCommand } from './run-command.ts'

it('passes an argument without interpreting it', () => {
  const script = "process.exitCode = process.argv[1] === 'a b & $c' ? 0 : 1"
  expect(() => runCommand(process.execPath, ['-e', script, 'a b & $c'])).not.toThrow()
})

it('reports the exit code and output of a failed command', () => {
  const script = "console.log('out'); console.error('err'); process.exitCode = 3"
  expect(() => runCommand(process.execPath, ['-e', script])).toThrow(/exit code 3\)\s+out\s+err/)
})

it('names a missing command', () => {
  expect(() => runCommand('freshread-missing', [])).toThrow(/freshread-missing failed .*ENOENT/)
})
