name: A response differs from kube-apiserver's
description: Report a request that the mock server handles differently
labels: [conformance]
body:
  - type: textarea
    id: before
    attributes:
      label: Initial objects
      description: Objects to load, as YAML. Leave this blank for an empty server.
      render: yaml
  - type: textarea
    id: request
    attributes:
      label: The request
      description: As a `curl` or `kubectl -v=8` command, with its body.
      render: sh
    validations: { required: true }
  - type: textarea
    id: real
    attributes:
      label: kube-apiserver's response
      description: Status, relevant headers and body.
      render: text
    validations: { required: true }
  - type: input
    id: version
    attributes:
      label: The real server's version
      description: '`kubectl version`, and any non-default feature gates.'
    validations: { required: true }
  - type: textarea
    id: ours
    attributes:
      label: FreshRead's response
      render: text
    validations: { required: true }
  - type: input
    id: freshread
    attributes:
      label: FreshRead's version
      description: '`npx freshread --version`, in the project where it is installed'
    validations: { required: true }
