name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    # A run with an empty cache takes under half an hour on two cores.
    timeout-minutes: 90
    env:
      # The machine's ChromeDriver is made for this browser. Its Chromium may be of another release.
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      # The tools `xtask setup` builds, what cargo downloads, and what it compiled.
      - uses: actions/cache/restore@v5
        id: kept
        with:
          path: |
            ~/.cache/enxame
            ~/.cargo/registry
            target
          key: ${{ runner.os }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock', 'crates/xtask/src/setup/**') }}
          restore-keys: |
            ${{ runner.os }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock', 'crates/xtask/src/setup/**') }}-
            ${{ runner.os }}-
      - run: .ci/run
        id: test
        timeout-minutes: 75
      # Also after a failure, under a name of its own: the next run goes on from there and keeps
      # the whole under the first name.
      - uses: actions/cache/save@v5
        if: always() && steps.kept.outputs.cache-hit != 'true'
        with:
          path: |
            ~/.cache/enxame
            ~/.cargo/registry
            target
          key: ${{ steps.kept.outputs.cache-primary-key }}${{ steps.test.outcome != 'success' && format('-{0}-{1}', github.run_id, github.run_attempt) || '' }}
  # Only what passed is published.
  publish:
    needs: test
    if: github.event_name == 'push'
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/pages.yml
