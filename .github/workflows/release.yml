name: Release

on:
  push:
    tags: ["v*"]

jobs:
  build:
    runs-on: ubuntu-latest
    # Debian 12. A command that is linked on the runner itself would need that system's newer glibc.
    container: rust:bookworm
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          # The install tests use Cargo on a clone, which must not be shallow.
          fetch-depth: 0
          persist-credentials: false
      - name: Let Git read the checkout, which belongs to the runner's user
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          git config --global --add safe.directory "$GITHUB_WORKSPACE/.git"
      - name: Check that the tag names this version
        run: grep --line-regexp --fixed-strings "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install 1.100 --profile minimal --target wasm32-unknown-unknown
      - run: cargo +1.100 xtask release
      - name: Check that the command needs no glibc after 2.34
        run: |
          tar -xzf release/raftwerk-*-linux-gnu.tar.gz -C "$RUNNER_TEMP"
          needed=$(objdump -p "$RUNNER_TEMP"/raftwerk-*/raftwerk | grep -o 'GLIBC_2\.[0-9]*' | cut -d . -f 2 | sort -n | tail -n 1)
          test "$needed" -le 34
      - name: Take the notes from the changelog
        run: awk -v version="${GITHUB_REF_NAME#v}" '/^## / { is_current = $2 == version; next } is_current' CHANGELOG.md > release/notes.md
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: |
            release/raftwerk-*
            release/notes.md
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "Raftwerk ${GITHUB_REF_NAME#v}" --notes-file notes.md raftwerk-*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
