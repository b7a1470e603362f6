/**
 * TypeDoc shows only the formula of an alias such as `A & B` or `Pick<A, 'b'>`, whose parts often have no page. Each type
 * here supplies the members for the page of the exported alias with the same name (see alias-members.ts).
 *
 * On the exported alias itself, `@interface` would hide the formula.
 *
 * @module alias-interfaces
 */
import type * as types from '../../packages/client/src/protocol/kube-types.ts'
import type * as pods from '../../packages/client/src/workloads/pod-request.ts'
import type * as react from '../../packages/client/src/integrations/react/react.ts'
import type * as world from '../../packages/mock-server/src/explore/world/world.ts'

/** @interface */
export type LiveConnection = react.LiveConnection

/** @interface */
export type PodResource = pods.PodResource

/** @interface */
export type Stored = types.Stored<unknown>

/** @interface */
export type WorldOptions = world.WorldOptions
