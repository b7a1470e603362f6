import type { KubeObject } from '@freshread/core'
import { compareUtf8 } from '@freshread/core/apiserver'
import { annotationsOf } from '../metadata/labels.ts'

/** Returns the name of the class that is annotated as the default, if any. If there are several, the newest wins. */
export function defaultClassName(classes: readonly KubeObject[], annotation: string): string | undefined {
  const time = ({ metadata }: KubeObject): number => Date.parse(String(metadata.creationTimestamp))
  const [newest] = classes
    .filter((candidate) => annotationsOf(candidate)[annotation] === 'true')
    .sort((a, b) => time(b) - time(a) || compareUtf8(a.metadata.name ?? '', b.metadata.name ?? ''))
  return newest?.metadata.name
}
