import { concatBytes } from '../../../lib/concat-bytes.ts'
import type { ContainerOutput } from '../container-api.ts'
import { NEWLINE, splitLines, toBytes } from './bytes.ts'
import type { Pipe } from './pipe.ts'

const CRLF = toBytes('\r\n')
const CTRL_C = '\x03'
const CTRL_D = '\x04'
const BACKSPACE = '\x7f'
/** Linux's limit for a line in canonical mode. */
const MAX_LINE_LENGTH = 4095

/** Writes each newline as CRLF, as a terminal does. */
export function terminalOutput(output: ContainerOutput): ContainerOutput {
  const withCRLF = (line: Uint8Array): Uint8Array[] => (line.at(-1) === NEWLINE ? [line.subarray(0, -1), CRLF] : [line])
  return { write: (data) => output.write(concatBytes([...splitLines(toBytes(data))].flatMap(withCRLF))) }
}

/** Turns keystrokes into lines on `stdin`, with echo, backspace, Ctrl-C and Ctrl-D. */
export function terminalInput(stdin: Pipe, echo: ContainerOutput, interrupt: () => void): ContainerOutput {
  const decoder = new TextDecoder()
  const line: string[] = []
  const press = (key: string): void => {
    if (key === '\r' || key === '\n') {
      echo.write('\n')
      stdin.write(`${line.splice(0).join('')}\n`)
    } else if (key === BACKSPACE) {
      if (line.pop()) echo.write('\b \b')
    } else if (key === CTRL_C) {
      echo.write('^C\n')
      interrupt()
    } else if (key === CTRL_D) {
      if (line.length === 0) stdin.end()
      else stdin.write(line.splice(0).join(''))
    } else if (line.length < MAX_LINE_LENGTH) {
      line.push(key)
      echo.write(key)
    }
  }
  return {
    write(data) {
      for (const key of decoder.decode(toBytes(data), { stream: true })) press(key)
    },
  }
}
