# Publishes the packages whose versions npm does not have, each with a statement of the commit and run it was built from.
name: release
on:
  push: { tags: ['v*'] }
permissions: { contents: read }
jobs:
  ci:
    uses: ./.github/workflows/ci.yaml
  publish:
    needs: [ci]
    runs-on: ubuntu-latest
    timeout-minutes: 120
    environment: npm
    permissions:
      contents: read
      id-token: write # signs the provenance
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { fetch-depth: 0 }
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          check-latest: true
          registry-url: https://registry.npmjs.org
          package-manager-cache: false
      - name: Check the tag, which the package pages link to
        run: |
          expected=v$(jq -r .version packages/client/package.json)
          if [[ $GITHUB_REF_NAME != "$expected" ]]; then
            echo "::error::Expected the tag $expected for this commit; got $GITHUB_REF_NAME"
            exit 1
          fi
      - uses: ./.github/actions/pnpm
      # It builds and packs them, too.
      - run: pnpm check built
      - name: Set the repository, which npm checks against the provenance
        run: |
          for package in packages/*/; do
            (cd "$package" && npm pkg set repository.url="git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git")
          done
      # Each package's prepack script stages it for a registry.
      - run: pnpm --recursive --filter './packages/*' publish --access public --provenance --no-git-checks
        env: { NODE_AUTH_TOKEN: '${{ secrets.NPM_TOKEN }}' }
