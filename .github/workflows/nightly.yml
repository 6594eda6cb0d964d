# Runs every sweep in full, where ci.yml runs a sample of each, and the fuzzers of file formats.
name: nightly
on:
  schedule:
    - cron: "43 5 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  gate:
    uses: ./.github/workflows/gate.yml
  test:
    needs: gate
    if: needs.gate.outputs.run == 'true'
    uses: ./.github/workflows/all.yml
  fuzz:
    needs: gate
    if: needs.gate.outputs.run == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      # Each night tries new seeds. A failure prints its seed.
      FROM: ${{ github.run_number }}00000
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - run: cargo install --locked --path crates/dev/fuzz
      - run: enxame-fuzz compose --from "$FROM" --seeds 10000
      - run: enxame-fuzz dockerfile --from "$FROM" --seeds 10000
      - run: enxame-fuzz lessons --from "$FROM" --count 10000
