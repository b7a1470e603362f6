import type { KubeObject } from '@freshread/core'
import { messageOf } from '@freshread/core/apiserver'
import type { RequestScope } from '../request/scope.ts'
import { convertObject } from './convert-object.ts'

/** The result of a conversion: the converted object, or an error message. */
export type Converted = { readonly object: KubeObject } | { readonly problem: string }

/**
 * Thrown by synchronous code in a write when it needs the conversion webhook to convert an object.
 * {@link withConversions} calls the webhook, passes the result to `answer`, and runs the failed step again.
 */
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

/**
 * Wraps a step of a write. Whenever the step throws {@link ConversionNeeded}, the wrapper performs that conversion and
 * runs the step again.
 */
export function withConversions<Args extends unknown[], Result>(
  { host, resource: { conversion } }: RequestScope,
  step: (...args: Args) => Promise<Result>,
): (...args: Args) => Promise<Result> {
  if (conversion === undefined) return step
  return async (...args) => {
    for (;;) {
      try {
        return await step(...args)
      } catch (error) {
        if (!(error instanceof ConversionNeeded)) throw error
        const { object, apiVersion, answer } = error
        try {
          const isConverted = object.apiVersion === apiVersion
          answer({ object: isConverted ? object : await convertObject(host, conversion, object, apiVersion) })
        } catch (problem) {
          answer({ problem: messageOf(problem) })
        }
      }
    }
  }
}
