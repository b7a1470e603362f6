/** Creates an error response with a Kubernetes Status body. Clients and the API server show its message to the user. */
export function failureResponse(
  failure: { readonly code: number; readonly message: string; readonly reason?: string },
  headers: Record<string, string> = {},
): Response {
  const status = { kind: 'Status', apiVersion: 'v1', status: 'Failure', ...failure }
  return Response.json(status, { status: failure.code, headers })
}
