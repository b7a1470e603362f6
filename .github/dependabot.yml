# Users cannot patch the libraries that the packages inline. Those are devDependencies, so every dependency is updated.
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    # Keep a published range if it already allows the new version.
    versioning-strategy: increase-if-necessary
    groups:
      compatible: { update-types: [minor, patch] }
    ignore:
      # These aliases pin the old peer versions that the tests cover.
      - dependency-name: axios-1.7
      - dependency-name: client-node-1
      - dependency-name: msw-v2
      # These types follow the major version of `engines`.
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
    groups:
      actions: { patterns: ['*'] }
