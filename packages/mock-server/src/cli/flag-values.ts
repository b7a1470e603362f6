import { readFile } from 'node:fs/promises'
import { decodeText, messageOf } from '@freshread/core/apiserver'
import { InvalidArgumentError } from 'commander'

/** Returns a parser for a decimal integer from `least` to `most`. */
export function wholeNumber(least: number, most: number): (text: string) => number {
  return (text) => {
    const value = /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN
    if (value >= least && value <= most) return value
    throw new InvalidArgumentError(`Expected an integer from ${least} to ${most}.`)
  }
}

/** The namespace and name of an object. */
export interface ObjectKey {
  readonly namespace: string
  readonly name: string
}

/** Parses a flag value of the form `namespace/name`. */
export function objectKey(text: string): ObjectKey {
  const [namespace = '', name = '', ...rest] = text.split('/')
  if (namespace !== '' && name !== '' && rest.length === 0) return { namespace, name }
  throw new InvalidArgumentError('Expected namespace/name.')
}

/** Parses a flag value that must be `true` or `false`. */
export function trueOrFalse(text: string): boolean {
  if (text === 'true' || text === 'false') return text === 'true'
  throw new InvalidArgumentError('Expected true or false.')
}

/** Parses a comma-separated list. Repeating the flag appends to the list. */
export function several(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, ...text.split(',').filter((part) => part !== '')]
}

/** Collects one value from each occurrence of a flag. */
export function oneEach(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text]
}

/** Reads the file that was passed to a flag. If reading fails, the error message starts with the flag's name. */
export async function readFlagFile(flag: string, file: string): Promise<Buffer> {
  try {
    return await readFile(file)
  } catch (cause) {
    throw new Error(`${flag}: ${messageOf(cause)}`, { cause })
  }
}

/** Like {@link readFlagFile}, but decodes the file. */
export async function readFlagText(flag: string, file: string): Promise<string> {
  const bytes = await readFlagFile(flag, file)
  try {
    return decodeText(bytes)
  } catch (cause) {
    throw new Error(`${flag}: ${file}: ${messageOf(cause)}`, { cause })
  }
}

/** Splits a CSV line into fields. Inside a quoted field, `""` stands for a quote. */
export function csvFields(line: string): string[] {
  return [...`,${line}`.matchAll(/,(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(
    ([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain,
  )
}
