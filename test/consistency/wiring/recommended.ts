/** The session that the README recommends. */
export const RECOMMENDED = { resilient: true, fallback: 'wait', orderWrites: true } as const
