import { checkOptionNames } from '@freshread/core/apiserver'
import type { ImageDefinition } from './container-api.ts'

type Check = (value: unknown) => boolean

const isFunction: Check = (value) => typeof value === 'function'
const isString: Check = (value) => typeof value === 'string'
const isRecord = (value: unknown): value is object => Object.prototype.toString.call(value) === '[object Object]'
const recordOf =
  (check: Check): Check =>
  (value) =>
    isRecord(value) && Object.values(value).every(check)

const FIELDS: Readonly<Record<keyof ImageDefinition, readonly [expected: string, check: Check]>> = {
  run: ['a function', isFunction],
  commands: ['an object of functions', recordOf(isFunction)],
  files: ['an object of strings or Uint8Arrays', recordOf((data) => isString(data) || ArrayBuffer.isView(data))],
  env: ['an object of strings', recordOf(isString)],
  pullError: ['a string', isString],
}

/** @throws TypeError unless `images` maps names to valid images */
export function validateImages(images: unknown): void {
  if (!isRecord(images)) throw new TypeError('Invalid images: expected an object that maps image names to functions')
  for (const [name, image] of Object.entries(images)) validateImage(name, image)
}

/** @throws TypeError unless `image` is a function or an `ImageDefinition` */
export function validateImage(name: unknown, image: unknown): void {
  if (typeof name !== 'string' || !name) throw new TypeError('Invalid image name: expected a string such as "nginx"')
  if (isFunction(image)) return
  const owner = `Invalid image "${name}"`
  const invalid = (problem: string): TypeError => new TypeError(`${owner}: ${problem}`)
  if (!isRecord(image)) throw invalid(`expected a function, or an object with any of ${Object.keys(FIELDS).join(', ')}`)
  checkOptionNames(owner, image, FIELDS)
  for (const [field, [expected, check]] of Object.entries(FIELDS)) {
    const value: unknown = Reflect.get(image, field)
    if (value !== undefined && !check(value)) throw invalid(`"${field}" must be ${expected}`)
  }
}
