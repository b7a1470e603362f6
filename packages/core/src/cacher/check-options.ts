import { checkOptionNames, type OptionNames } from '../apimachinery/options.ts'
import { knownFeatures } from '../features/known-features.ts'
import type { CacherOptions, CacherTuning } from './cacher-options.ts'

const cacherNames: OptionNames<CacherOptions> = {
  storage: true,
  groupResource: true,
  resourcePrefix: true,
  getAttributes: true,
  supportsProgress: true,
  indexers: true,
  trigger: true,
  clock: true,
  housekeepingClock: true,
  metrics: true,
  featureGates: true,
  tuning: true,
  random: true,
  beginning: true,
  onError: true,
}

const tuningNames: OptionNames<CacherTuning> = {
  blockTimeout: true,
  progressRequestPeriod: true,
  eagerProgress: true,
  bookmarkFrequency: true,
  bookmarkTick: true,
  eventsHistoryWindow: true,
  history: true,
  restartPause: true,
  compactorPeriod: true,
  pageSize: true,
  incomingQueueSize: true,
}

const historyNames: OptionNames<NonNullable<CacherTuning['history']>> = {
  lowerBoundCapacity: true,
  upperBoundCapacity: true,
  capacity: true,
  maxBytes: true,
}

/**
 * Throws a TypeError for an unknown option of a watch cache, also inside `tuning`.
 *
 * @param names the caller's own options. Default: those of `Cacher`
 */
export function checkCacheOptions(
  owner: string,
  options: Pick<CacherOptions, 'tuning'>,
  names: object = cacherNames,
): void {
  checkOptionNames(owner, options, names, rightPlace)
  checkOptionNames(`${owner}: tuning`, options.tuning, tuningNames, rightPlace)
  checkOptionNames(`${owner}: tuning.history`, options.tuning?.history, historyNames, rightPlace)
}

function rightPlace(name: string): string | undefined {
  if (Object.hasOwn(tuningNames, name)) return `set tuning.${name} instead`
  if (Object.hasOwn(historyNames, name)) return `set tuning.history.${name} instead`
  if (Object.hasOwn(knownFeatures, name)) return `pass featureGates: new FeatureGates({ overrides: { ${name}: … } })`
  if (name === 'emulatedVersion' || name === 'overrides') return `pass featureGates: new FeatureGates({ ${name}: … })`
  return undefined
}
