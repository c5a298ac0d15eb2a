# The longer tests, and other systems. Deploying the site does not wait for these.
name: More tests

on:
  pull_request:
  # A pull request can read the caches of main, but not those of another pull request.
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: more-tests-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  debian:
    strategy:
      fail-fast: false
      matrix:
        # A pull request gets the audit, the architecture and the package's golden results, which the quick tier omits.
        task: ${{ fromJSON(github.event_name == 'push' && '["test full", "test release"]' || '["test native", "test e2e golden"]') }}
    uses: ./.github/workflows/xtask.yml
    with:
      task: ${{ matrix.task }}

  readme:
    name: The README's commands on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    continue-on-error: true
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, ubuntu-latest, windows-latest]
    env:
      CARGO_INCREMENTAL: 0
      # A newcomer has the latest Rust. The other job tests the oldest supported version.
      RUSTUP_TOOLCHAIN: stable
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install stable --profile minimal --no-self-update
      - name: Use Chrome, because AppArmor denies this image's Chromium its sandbox
        if: runner.os == 'Linux'
        run: echo CHROME_PATH=/usr/bin/google-chrome >> "$GITHUB_ENV"
      - name: cargo xtask serve
        shell: bash
        run: |
          cargo xtask serve --no-open &
          server=$!
          # The server listens once the build has ended, and answers with an error if it has failed.
          until curl --silent http://127.0.0.1:8080/ > /dev/null; do
            kill -0 "$server"
            sleep 5
          done
          curl --silent --show-error --fail http://127.0.0.1:8080/ | grep data-wasm
          kill "$server"
      - run: cargo xtask test
