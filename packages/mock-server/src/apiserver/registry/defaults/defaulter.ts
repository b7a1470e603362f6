import type { Clock } from '@freshread/core'

/**
 * Sets the defaults of one Go struct type or named map type, in place.
 *
 * @param clock the source of time-dependent defaults. It is undefined for a stored object, which already has them.
 */
export type Defaulter = (value: Record<string, unknown>, clock: Clock | undefined) => void

/** Defaulters keyed by Go type name, such as `api.core.v1.Container`. They correspond to upstream's `SetDefaults_*`. */
export type Defaulters = Readonly<Record<string, Defaulter>>
