/**
 * TypeDoc shows only the formula of an alias such as `A & B` or `Pick<A, 'b'>`, whose parts often have no page. Each type
 * here supplies the members for the page of the exported alias with the same name (see alias-members.ts).
 *
 * On the exported alias itself, `@interface` would hide the formula, warn of a union, and show `any` for a member that
 * one part declares as `any`.
 *
 * @module alias-interfaces
 */
import type * as pods from '../../packages/client/src/workloads/pod-request.ts'
import type * as compat from '../../packages/client/src/compat/deprecated.ts'
import type { CompatibleExchange, CompatibleView } from '../../packages/client/src/compat/legacy-exchange.ts'
import type * as react from '../../packages/client/src/integrations/react/react.ts'
import type * as world from '../../packages/mock-server/src/explore/world/world.ts'

/** One object type with the members that all alternatives of a union have. */
type Common<Union> = Pick<Union, keyof Union>

/** @interface */
export type AnswerView = Common<CompatibleView>

/** @interface */
export type Decision = Common<compat.Decision>

/** @interface */
export type Exchange<A> = CompatibleExchange<A>

/** @interface */
export type LiveConnection = react.LiveConnection

/** @interface */
export type PodResource = pods.PodResource

/**
 * TypeDoc warns of several comments if both alternatives inherit a member, so only the members that differ come from the
 * whole union.
 *
 * @interface
 */
export type PolicyState = Pick<compat.PolicyState, 'verb' | 'earlier'> &
  Omit<Extract<compat.PolicyState, { earlier: number }>, 'verb' | 'earlier'>

/** @interface */
export type WorldOptions = world.WorldOptions
