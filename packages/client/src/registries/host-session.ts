/**
 * The key of the session in the `host` argument that `runOperator` passes to a webhook. The key is a symbol, because a
 * web framework may pass its own context as `host`, with an unrelated `session` property.
 */
export const HOST_SESSION: unique symbol = Symbol.for('freshread.hostSession')
