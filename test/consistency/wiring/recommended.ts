/** The session that the README recommends. */
export const RECOMMENDED = { defaults: '2027-01' } as const

/** The recommendation before `defaults` existed, which released programs still use. */
export const THREE_FLAGS = { resilient: true, fallback: 'wait', orderWrites: true } as const
