import { readFile } from 'node:fs/promises'
import { messageOf } from '@freshread/core/apiserver'
import { InvalidArgumentError } from 'commander'

/** Reads a whole number in decimal digits, as everybody writes one. */
export function wholeNumber(least: number, most: number): (text: string) => number {
  return (text) => {
    const value = /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN
    if (value >= least && value <= most) return value
    throw new InvalidArgumentError(`Expected an integer from ${least} to ${most}.`)
  }
}

/** An object in a namespace. */
export interface ObjectKey {
  readonly namespace: string
  readonly name: string
}

/** Reads `namespace/name`. */
export function objectKey(text: string): ObjectKey {
  const [namespace = '', name = '', ...rest] = text.split('/')
  if (namespace !== '' && name !== '' && rest.length === 0) return { namespace, name }
  throw new InvalidArgumentError('Expected namespace/name.')
}

/** Reads `true` or `false`. */
export function trueOrFalse(text: string): boolean {
  if (text === 'true' || text === 'false') return text === 'true'
  throw new InvalidArgumentError('Expected true or false.')
}

/** Takes values with commas between them, and from a flag that is given several times. */
export function several(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, ...text.split(',').filter((part) => part !== '')]
}

/** Takes one value each time a flag is given. */
export function oneEach(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text]
}

/** Reads the file that a flag names; errors name the flag. */
export async function readFlagFile(flag: string, file: string): Promise<Buffer> {
  try {
    return await readFile(file)
  } catch (cause) {
    throw new Error(`${flag}: ${messageOf(cause)}`, { cause })
  }
}
