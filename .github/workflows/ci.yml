# Lints and tests. For a version tag, release.yml calls it and publishes the tarball that it has tested.
name: CI
on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref_name == 'main' && github.run_id || github.ref }}
  cancel-in-progress: true
defaults:
  run:
    shell: bash
jobs:
  workflows:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - name: Extract the manual's workflows
        run: awk '/^```/ { file = "" } /^# \.github\/workflows\// { file = $2 } file { print > file }' docs/*.md
      # The image includes shellcheck.
      - uses: docker://rhysd/actionlint:1.7.12

  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 24, package-manager-cache: false }
      # npm accepts provenance only if the package names the repository that built it.
      - name: Name the repository in the package
        run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      # A fixed version, because each new warning of clippy fails the gate.
      - name: Install Rust
        run: |
          rustup default 1.95.0
          rustup component add clippy rustfmt
      # `npm run setup` installs it only as root.
      - name: Install PostgreSQL, unless the image has it
        run: ls /usr/lib/postgresql/*/bin/initdb || { sudo apt-get update && sudo apt-get install -y postgresql; }
      # The tests read the output of Vite and wrangler, which these two variables change.
      - name: Lint, test and pack
        run: env -u CI -u GITHUB_ACTIONS .ci/run
      - name: Require that the browser tests have run
        run: test -f target/gate/guide.log
      - uses: actions/upload-artifact@v6
        with: { name: package, path: target/sealpost-*.tgz, if-no-files-found: error, overwrite: true }
      - if: failure()
        uses: actions/upload-artifact@v6
        with: { name: gate-logs, path: target/gate, overwrite: true }

  # Without a version, npm takes the newest wrangler. The named one is the oldest that package.json allows.
  systems:
    needs: test
    strategy:
      fail-fast: false
      matrix:
        include:
          - os: macos-15
          - os: windows-2025
          - os: ubuntu-24.04
            wrangler: 4.156.1
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 24, package-manager-cache: false }
      - uses: actions/download-artifact@v7
        with: { name: package }
      - name: Add the package to an app, send a mail, and deploy to a mock
        run: node scripts/try-package.ts ./sealpost-*.tgz ${{ matrix.wrangler }}
