import { type AttemptResult, type RetryLimits, RetryLoop } from './loop.ts'

/** Retries a GET that has no resource version, such as one of the discovery API. Resolves to its final attempt. */
export function retryGet<T extends AttemptResult>(attempt: () => Promise<T>, limits: RetryLimits): Promise<T> {
  return new RetryLoop<T>(
    { attempt, policyState: (_, number) => ({ verb: 'get', replayable: true, earlier: number - 1 }) },
    limits,
  ).run()
}
