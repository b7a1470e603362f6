name: An answer differs from the real server's
description: The best report there is. A request, and what a real kube-apiserver says to it
labels: [conformance]
body:
  - type: textarea
    id: before
    attributes:
      label: What is there before
      description: Objects to load, as YAML. Leave it empty when a new server will do.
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
      label: What the real server says
      description: Status, the headers that matter, and the body.
      render: text
    validations: { required: true }
  - type: input
    id: version
    attributes:
      label: The real server's version
      description: '`kubectl version`, and its feature gates where they are not the defaults.'
    validations: { required: true }
  - type: textarea
    id: ours
    attributes:
      label: What FreshRead says
      render: text
    validations: { required: true }
  - type: input
    id: freshread
    attributes:
      label: FreshRead's version
      description: '`npx freshread --version`, in the project where it is installed'
    validations: { required: true }
