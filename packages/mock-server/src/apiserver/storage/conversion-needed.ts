import type { KubeObject } from '@freshread/core'

/** An object in another version, or why there is none. */
export type Converted = { readonly object: KubeObject } | { readonly problem: string }

/** Thrown where it takes a webhook to know an object in another version: with the answer, the write is tried again. */
export class ConversionNeeded extends Error {
  readonly object: KubeObject
  readonly apiVersion: string
  readonly answer: (converted: Converted) => void

  constructor(object: KubeObject, apiVersion: string, answer: ConversionNeeded['answer']) {
    super(`${object.kind} is needed in ${apiVersion}`)
    this.object = object
    this.apiVersion = apiVersion
    this.answer = answer
  }
}
