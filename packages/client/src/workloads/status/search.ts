import type { Event, Pod } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { BriefReads } from './brief-reads.ts'
import type { ScanResult } from './event-scans.ts'
import type { FailureHistory } from './job-failure.ts'

export type Sentence = string | undefined

/** Makes a search cheap enough to repeat. It looks for what blocks the object now, and not for what has failed. */
export interface Check {
  /** Whether the object has made no progress for long enough to justify a scan of Events. */
  readonly isStalled: boolean
  /** Replaces the search's own lists of Events. It returns `undefined` if none are available. */
  readonly scan: (fieldSelector: string) => Promise<ScanResult> | undefined
}

/** A check that reads only statuses. */
export const WITHOUT_EVENTS: Check = { isStalled: false, scan: () => undefined }

/** The state of one search for a cause. */
export interface Search {
  readonly reads: BriefReads
  readonly history?: FailureHistory | undefined
  readonly check?: Check | undefined
  /** The call goes on, so the text must not quote the output of a container, a hook or a probe. */
  readonly hidesOutput?: boolean
}

/** What a search has found. */
export interface Explanation {
  readonly sentences: readonly Sentence[]
  /** The pod that the sentences describe. */
  readonly pod?: Pod
  /** The warning Event that still holds for that pod or its claim, or for a claim itself. */
  readonly warning?: Event | undefined
}

export function sentence(kind: string, { metadata }: KubeObject, parts: readonly Sentence[]): Sentence {
  const text = parts.filter(Boolean).join('; ')
  return text ? `${kind} ${metadata?.namespace}/${metadata?.name}: ${text}` : undefined
}
