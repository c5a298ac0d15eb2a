name: Release

on:
  push:
    tags: ["v*"]

jobs:
  build:
    runs-on: ubuntu-latest
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          # The install tests use Cargo on a clone, which must not be shallow.
          fetch-depth: 0
          persist-credentials: false
      - name: Check that the tag names this version
        run: grep --line-regexp --fixed-strings "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: actions/cache@v5
        with:
          path: ~/.cache/raftwerk/tools
          key: tools-${{ runner.os }}-${{ hashFiles('tools/package-lock.json', 'xtask/src/tools.rs') }}
      - run: rustup toolchain install 1.95 --profile minimal --target wasm32-unknown-unknown
      - run: cargo +1.95 xtask release
        env:
          # Ubuntu restricts the user namespaces that Chromium's sandbox needs.
          RAFTWERK_NO_SANDBOX: 1
      - name: Take the notes from the changelog
        run: awk -v version="${GITHUB_REF_NAME#v}" '/^## / { is_current = $2 == version; next } is_current' CHANGELOG.md > release/notes.md
      - uses: actions/upload-artifact@v6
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
      - uses: actions/download-artifact@v7
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "Raftwerk ${GITHUB_REF_NAME#v}" --notes-file notes.md raftwerk-*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
