name: Pull request

on:
  pull_request:

permissions:
  contents: read

concurrency:
  group: pull-request-${{ github.ref }}
  cancel-in-progress: true

jobs:
  xtask:
    name: cargo xtask ${{ matrix.task }}
    # This image includes Chrome and Go.
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        task: [check, test]
    env:
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v5
        with:
          # The API check compares with the commit of the last release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: actions/cache@v5
        with:
          path: ~/.cache/raftwerk/tools
          key: tools-${{ matrix.task }}-${{ runner.os }}-${{ hashFiles('tools/package-lock.json', 'xtask/src/tools.rs') }}
      - run: rustup toolchain install 1.95 --profile minimal --component clippy,rustfmt --target wasm32-unknown-unknown
      - run: cargo +1.95 xtask ${{ matrix.task }}
