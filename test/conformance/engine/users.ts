/** The token that requests come with which name no other: its bearer may do everything. */
export const adminToken = 'oracle'

/** Whose tokens the servers of scenarios know. */
export const users: Readonly<
  Record<string, { readonly username: string; readonly uid: string; readonly groups: readonly string[] }>
> = {
  [adminToken]: { username: 'admin', uid: 'admin', groups: ['system:masters'] },
  jane: { username: 'jane', uid: 'u-jane', groups: ['developers', 'testers'] },
  bob: { username: 'bob', uid: 'u-bob', groups: [] },
}
