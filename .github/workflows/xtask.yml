# Runs one task on Debian, for test.yml and more-tests.yml.
name: Run a task

on:
  workflow_call:
    inputs:
      task:
        description: The arguments of cargo xtask
        type: string
        required: true

env:
  CARGO_INCREMENTAL: 0
  RUSTUP_TOOLCHAIN: "1.100"

jobs:
  debian:
    name: cargo xtask ${{ inputs.task }}
    runs-on: ubuntu-latest
    # The reference screenshots and the browser packages are those of Debian 12. Ubuntu packages its browsers as snaps.
    container:
      image: rust:bookworm
      options: --init --shm-size 2g
    timeout-minutes: 120
    env:
      RAFTWERK_TOOLS: /opt/raftwerk-tools
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Let Git read the checkout, which belongs to the runner's user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/cache@v6
        with:
          path: ${{ env.RAFTWERK_TOOLS }}
          key: tools-${{ inputs.task }}-${{ hashFiles('tools/package-lock.json', 'xtask/src/tools.rs') }}
      - run: rustup toolchain install 1.100 --profile minimal --component clippy,rustfmt --target wasm32-unknown-unknown
      # Firefox does not start as root if another user owns the home directory.
      - run: HOME=/root cargo xtask ${{ inputs.task }}
