# Holds the locked dependencies against the published advisories, and their licences against .ci/deny.toml.
name: audit
on:
  schedule:
    - cron: "11 6 * * 3"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  gate:
    uses: ./.github/workflows/gate.yml
  audit:
    needs: gate
    if: needs.gate.outputs.run == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - run: cargo install --locked cargo-deny --version 0.19.0
      - run: cargo deny --workspace --all-features --locked check --config .ci/deny.toml advisories licenses
