/**
 * The property under which `runOperator` passes its session in a webhook's `host` argument. It is a symbol, because a
 * web framework may pass its own context there, with an unrelated `session` property.
 */
export const HOST_SESSION: unique symbol = Symbol.for('freshread.hostSession')
