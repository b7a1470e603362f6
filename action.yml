name: FreshRead
description: A Kubernetes API server whose watch cache can fall behind, for the steps that follow
inputs:
  version:
    description: Ignored
    deprecationMessage: The action runs the version that the ref in `uses` names.
  flags:
    description: Flags of `freshread serve`, such as --load objects.yaml
    default: ''
outputs:
  url:
    description: Where the server is
    value: ${{ steps.start.outputs.url }}
  kubeconfig:
    description: File that leads there; also in the environment as KUBECONFIG
    value: ${{ steps.start.outputs.kubeconfig }}
runs:
  using: composite
  steps:
    - id: start
      shell: bash
      run: '"$GITHUB_ACTION_PATH/.ci/start-server"'
      env:
        FLAGS: ${{ inputs.flags }}
