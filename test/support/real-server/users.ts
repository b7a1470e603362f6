/** The cluster admin's bearer token. Requests use it unless they set another token. */
export const adminToken = 'oracle'

/** The users that the test servers authenticate, by bearer token. */
export const users: Readonly<
  Record<string, { readonly username: string; readonly uid: string; readonly groups: readonly string[] }>
> = {
  [adminToken]: { username: 'admin', uid: 'admin', groups: ['system:masters'] },
  jane: { username: 'jane', uid: 'u-jane', groups: ['developers', 'testers'] },
  bob: { username: 'bob', uid: 'u-bob', groups: [] },
}
