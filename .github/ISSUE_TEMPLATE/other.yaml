name: Something else
description: Installation, performance, documentation or a feature request
body:
  - type: textarea
    id: what
    attributes:
      label: Steps and result
      description: Commands or a short program, and their full output.
    validations: { required: true }
  - type: input
    id: versions
    attributes: { label: 'Versions of FreshRead, Node and the operating system' }
    validations: { required: true }
