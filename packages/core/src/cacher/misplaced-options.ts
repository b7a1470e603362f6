import { warnIgnoredOptions } from '../apimachinery/ignored-options.ts'
import { knownFeatures } from '../features/known-features.ts'
import type { CacherTuning } from './cacher-options.ts'

type Section = 'tuning' | 'tuning.history'

const sections: Readonly<Record<string, Section>> = {
  blockTimeout: 'tuning',
  progressRequestPeriod: 'tuning',
  eagerProgress: 'tuning',
  bookmarkFrequency: 'tuning',
  bookmarkTick: 'tuning',
  eventsHistoryWindow: 'tuning',
  history: 'tuning',
  restartPause: 'tuning',
  compactorPeriod: 'tuning',
  pageSize: 'tuning',
  incomingQueueSize: 'tuning',
  lowerBoundCapacity: 'tuning.history',
  upperBoundCapacity: 'tuning.history',
  capacity: 'tuning.history',
  maxBytes: 'tuning.history',
} satisfies Record<keyof CacherTuning | keyof NonNullable<CacherTuning['history']>, Section>

/**
 * Warns about options that belong in `tuning` or `featureGates`. Other unknown names pass, because callers share one
 * object between several constructors.
 */
export function warnMisplacedOptions(caller: string, options: object): void {
  warnIgnoredOptions(caller, options, rightPlace)
}

/** Warns about misplaced and unknown names in `tuning`. */
export function warnIgnoredTuning(tuning: CacherTuning): void {
  warnIgnoredIn('tuning', tuning)
  warnIgnoredIn('tuning.history', tuning.history ?? {})
}

function warnIgnoredIn(section: Section, values: object): void {
  warnIgnoredOptions(section, values, (name) => {
    if (sections[name] === section) return undefined
    const known = Object.keys(sections).filter((other) => sections[other] === section)
    return rightPlace(name) ?? `Its options are ${known.join(', ')}.`
  })
}

function rightPlace(name: string): string | undefined {
  if (Object.hasOwn(sections, name)) return `Set ${sections[name]}.${name} instead.`
  if (Object.hasOwn(knownFeatures, name)) return `Pass featureGates: new FeatureGates({ overrides: { ${name}: … } }).`
  if (name === 'emulatedVersion' || name === 'overrides') return `Pass featureGates: new FeatureGates({ ${name}: … }).`
  return undefined
}
