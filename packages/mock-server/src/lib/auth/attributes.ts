import type { UserInfo } from './users.ts'

/** The input of an authorization decision. */
export interface AuthorizationAttributes extends RequestAttributes {
  readonly user: UserInfo
  /** The path of a non-resource request, otherwise `''`. */
  readonly path: string
}

/** An authorizer's decision. */
export interface Decision {
  readonly allowed: boolean
  /** The reason for the decision, or `''` if there is none. */
  readonly reason: string
}

/** A request's verb and target. The request journal records these attributes, and authorizers check them. */
export interface RequestAttributes {
  /** The API verb, such as `get`, `list` or `create`. For a non-resource request, it is the lowercase HTTP method. */
  readonly verb: string
  readonly group: string
  readonly version: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly name: string
}
