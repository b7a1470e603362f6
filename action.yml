name: FreshRead
description: Starts a mock Kubernetes API server for the following steps
inputs:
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
    # setup-node changes PATH for the rest of the job, so the last step puts the job's own Node first again.
    - id: job
      shell: bash
      run: echo "node=$(command -v node || true)" >>"$GITHUB_OUTPUT"
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with: { node-version: 26, package-manager-cache: false }
    - id: start
      shell: bash
      run: '"$GITHUB_ACTION_PATH/.ci/start-server"'
      env:
        FLAGS: ${{ inputs.flags }}
    - if: steps.job.outputs.node != ''
      shell: bash
      run: dirname "$JOB_NODE" >>"$GITHUB_PATH"
      env:
        JOB_NODE: ${{ steps.job.outputs.node }}
