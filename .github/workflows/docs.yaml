name: docs
on:
  push: { branches: [main] }
  pull_request:
  workflow_dispatch:
permissions: { contents: read }
# A push to a pull request cancels its earlier run. Any other run has its own group.
concurrency:
  group: ${{ github.workflow }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions: { contents: read, pages: read }
    outputs: { base: '${{ steps.pages.outputs.base }}' }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with: { node-version: 26 }
      # A workflow's token cannot enable Pages, and actions/configure-pages fails while it is disabled.
      - name: Find the site's path, if Pages is enabled
        id: pages
        if: github.ref == 'refs/heads/main'
        env: { GH_TOKEN: '${{ github.token }}' }
        run: |
          site="$RUNNER_TEMP/pages.json"
          status=$(curl --silent --show-error --retry 3 --output "$site" --write-out '%{http_code}' \
            --header "Authorization: Bearer $GH_TOKEN" "$GITHUB_API_URL/repos/$GITHUB_REPOSITORY/pages")
          if [[ $status != 200 && $status != 404 ]]; then
            echo "::error::Reading the Pages settings returned $status"
            cat "$site"
            exit 1
          elif [[ $(jq -r .build_type "$site") == workflow ]]; then
            jq -r '.html_url | sub("^https?://[^/]+"; "") | rtrimstr("/") | "base=\(.)/"' "$site" >>"$GITHUB_OUTPUT"
          else
            echo '::notice::The site is not deployed. In Settings > Pages, set the source to GitHub Actions.'
          fi
      - uses: ./.github/actions/pnpm
      # Fails on dead links.
      - run: pnpm site build
        env:
          DOCS_BASE: ${{ steps.pages.outputs.base || '/' }}
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        if: steps.pages.outputs.base != ''
        with: { path: docs/dist }
  deploy:
    if: needs.build.outputs.base != ''
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment: { name: github-pages, url: '${{ steps.deploy.outputs.page_url }}' }
    permissions:
      pages: write
      id-token: write # says to Pages who deploys
    steps:
      - id: deploy
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
