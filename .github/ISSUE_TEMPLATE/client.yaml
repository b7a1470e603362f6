name: Client bug
description: A stale read, wrong retry or error in @freshread/client
labels: [client]
body:
  - type: textarea
    id: program
    attributes:
      label: Minimal reproduction
      description: Use `@freshread/mock-server` if possible.
      render: ts
    validations: { required: true }
  - type: textarea
    id: tries
    attributes:
      label: Debug log
      description: The output of `attachDebugLog(session)`.
      render: text
  - type: textarea
    id: expected
    attributes: { label: Expected behaviour }
    validations: { required: true }
  - type: input
    id: versions
    attributes:
      label: Versions
      description: FreshRead, your HTTP client, Node or the browser, and Kubernetes.
    validations: { required: true }
