# Trunk builds the page from the same marks as `cargo xtask`. Its page must have the whole course and open a lesson.
name: trunk
on:
  push:
    branches: [main]
    paths: [index.html, Trunk.toml, Cargo.lock, web/*.js, crates/dev/xtask/src/languages.rs, .github/workflows/trunk.yml]
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:
permissions:
  contents: read
env:
  # The address that the build links to (lessons/src/project.rs).
  ENXAME_REPOSITORY: ${{ github.repository }}
jobs:
  gate:
    uses: ./.github/workflows/gate.yml
  build:
    needs: gate
    if: needs.gate.outputs.run == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - run: rustup target add wasm32-unknown-unknown
      - run: cargo install --locked trunk --version 0.21.14
      - run: trunk build
      # Trunk copies the folder, and the hook in Trunk.toml adds the translated lessons to the copy.
      - run: |
          git ls-files -z lessons | xargs -0 -I{} cmp {} dist/{}
          test -s dist/lessons/jobs.en.md
      - run: >-
          CHROMEDRIVER=$(command -v chromedriver)
          cargo test --package enxame-e2e --features journeys --test journeys -- another_lesson::
        env:
          CHROMIUM: /usr/bin/google-chrome
          ENXAME_PAGE: ${{ github.workspace }}/dist
