import type { Clock } from '@freshread/core'

/**
 * Fills in what a Go struct (or named map) of one type lacks, in place.
 *
 * @param clock undefined where the object has been stored, with what depends on the time
 */
export type Defaulter = (value: Record<string, unknown>, clock: Clock | undefined) => void

/** Defaulters by Go type (`api.core.v1.Container`), as `SetDefaults_*` are found by type in Go. */
export type Defaulters = Readonly<Record<string, Defaulter>>
