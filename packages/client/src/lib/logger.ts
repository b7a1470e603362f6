/**
 * The part of pino's logger that FreshRead uses. Each level accepts fields and a message, or only a message.
 *
 * @example
 * ```ts
 * logger.info({ replicas: 3 }, 'Scaled the Deployment')
 * ```
 */
export interface Logger {
  debug(fieldsOrMessage: object | string, message?: string): void
  info(fieldsOrMessage: object | string, message?: string): void
  warn(fieldsOrMessage: object | string, message?: string): void
  error(fieldsOrMessage: object | string, message?: string): void
  /** Returns a logger that adds `fields` to each entry. */
  child(fields: Record<string, unknown>): Logger
}
