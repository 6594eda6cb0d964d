# Runs the README's two commands on Windows and macOS. Each starts from a fresh clone and no cache, as a new user does.
name: readme
on:
  schedule:
    - cron: "29 3 * * 2"
  workflow_dispatch:
permissions:
  contents: read
env:
  # The address that the build links to (lessons/src/project.rs).
  ENXAME_REPOSITORY: ${{ github.repository }}
jobs:
  gate:
    uses: ./.github/workflows/gate.yml
  serve:
    needs: gate
    if: needs.gate.outputs.run == 'true'
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2025, macos-26]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - run: .ci/serve
        shell: bash
  test:
    needs: gate
    if: needs.gate.outputs.run == 'true'
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2025, macos-26]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - run: cargo test --no-fail-fast
