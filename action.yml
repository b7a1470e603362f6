name: FreshRead
description: Starts a mock Kubernetes API server for the following steps
inputs:
  version:
    description: Ignored
    deprecationMessage: The action runs the version that the ref in `uses` names.
  flags:
    description: Flags of `freshread serve`, such as --load objects.yaml
    default: ''
outputs:
  url:
    description: The URL of the server
    value: ${{ steps.start.outputs.url }}
  kubeconfig:
    description: The path of the kubeconfig file, also exported as KUBECONFIG
    value: ${{ steps.start.outputs.kubeconfig }}
runs:
  using: composite
  steps:
    - id: start
      shell: bash
      run: '"$GITHUB_ACTION_PATH/.ci/start-server"'
      env:
        FLAGS: ${{ inputs.flags }}
