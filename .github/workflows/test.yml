# The static checks and the quick tier. A push that passes them is deployed by pages.yml.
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

jobs:
  debian:
    strategy:
      fail-fast: false
      matrix:
        task: [check, test]
    uses: ./.github/workflows/xtask.yml
    with:
      task: ${{ matrix.task }}
