import type { Clock } from '@freshread/core'

/**
 * Sets the defaults of one Go struct type or named map type, in place.
 *
 * @param clock undefined for a stored object, which already has its time-dependent defaults
 */
export type Defaulter = (value: Record<string, unknown>, clock: Clock | undefined) => void

/** Defaulters by Go type (`api.core.v1.Container`), as `SetDefaults_*` are found by type in Go. */
export type Defaulters = Readonly<Record<string, Defaulter>>
