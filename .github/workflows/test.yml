name: Test

on:
  pull_request:
  # A pull request can read the caches of main, but not those of another pull request.
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  CARGO_INCREMENTAL: 0
  RUSTUP_TOOLCHAIN: "1.95"

jobs:
  debian:
    name: cargo xtask ${{ matrix.task }}
    runs-on: ubuntu-latest
    # The reference screenshots and the browser packages are those of Debian 12. Ubuntu packages its browsers as snaps.
    container:
      image: rust:bookworm
      options: --init --shm-size 2g
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        task: ${{ fromJSON(github.event_name == 'push' && '["check", "test", "test full", "test release"]' || '["check", "test"]') }}
    env:
      RAFTWERK_TOOLS: /opt/raftwerk-tools
    steps:
      - uses: actions/checkout@v5
        with:
          # The API check compares with the commit of the last release.
          fetch-depth: 0
          persist-credentials: false
      - name: Let Git read the checkout, which belongs to the runner's user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: actions/cache@v5
        with:
          path: ${{ env.RAFTWERK_TOOLS }}
          key: tools-${{ matrix.task }}-${{ hashFiles('tools/package-lock.json', 'xtask/src/tools.rs') }}
      - run: rustup toolchain install 1.95 --profile minimal --component clippy,rustfmt --target wasm32-unknown-unknown
      # Firefox does not start as root if another user owns the home directory.
      - run: HOME=/root cargo xtask ${{ matrix.task }}
      - name: The audit, the architecture and the package's golden results, which the quick tier omits
        if: matrix.task == 'test'
        run: cargo xtask test native && cargo xtask test e2e golden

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
      # A newcomer has the latest Rust. The other job tests the oldest supported version.
      RUSTUP_TOOLCHAIN: stable
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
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
