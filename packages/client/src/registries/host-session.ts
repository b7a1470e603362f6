/**
 * The key under which `runOperator` passes its session to a webhook. It is a symbol, because a web framework may pass its own
 * context as the host, with an unrelated `session`.
 */
export const HOST_SESSION: unique symbol = Symbol.for('freshread.hostSession')
