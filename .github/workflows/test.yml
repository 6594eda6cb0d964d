# Runs `.ci/run` once.
name: test
on:
  workflow_call:
    inputs:
      arguments:
        description: The arguments of `.ci/run`
        type: string
        default: ""
      page:
        description: '"upload" makes target/page the artifact `github-pages`, and "download" fills it from there'
        type: string
        default: ""
      edited-lessons:
        description: Whether lessons may have been edited without `cargo xtask editions`
        type: boolean
        default: false
permissions:
  contents: read
env:
  # The address that the build links to (lessons/src/project.rs).
  ENXAME_REPOSITORY: ${{ github.repository }}
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 105
    env:
      # The machine's ChromeDriver is made for this browser. Its Chromium may be of another release.
      CHROMIUM: /usr/bin/google-chrome
      # The tools that `xtask setup` installs, what cargo downloads, and what it compiles.
      CACHED: |
        ~/.cache/enxame
        ~/.cargo/registry
        target
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The tests ask which files have changed, and editions are made of the releases' commits.
          fetch-depth: 0
      - run: rustup toolchain install
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: ${{ env.CACHED }}
          key: ${{ runner.os }}-${{ inputs.page }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock', 'crates/dev/xtask/src/setup/**') }}
          restore-keys: |
            ${{ runner.os }}-${{ inputs.page }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock', 'crates/dev/xtask/src/setup/**') }}-
            ${{ runner.os }}-${{ inputs.page }}-
      # The cache holds an earlier commit's page, and no file of that one may be published.
      - run: rm -rf target/page
      - uses: actions/download-artifact@v8
        if: inputs.page == 'download'
        with:
          name: github-pages
          path: ${{ runner.temp }}/tested
      - if: inputs.page == 'download'
        run: mkdir -p target/page && tar -xf "$RUNNER_TEMP"/tested/*.tar -C target/page
      # The image has the other browsers, and Xvfb.
      - if: inputs.page == 'download'
        run: sudo apt-get update -qq && sudo apt-get install -qq -y webkit2gtk-driver
      # A copy without our history cannot make them. Its page then says when an edition is missing.
      - if: inputs.edited-lessons
        run: cargo xtask editions
        continue-on-error: true
      - run: .ci/run ${{ inputs.arguments }}
        id: test
        # Shorter than the job's limit, so that there is time to save the cache.
        timeout-minutes: 90
      - uses: actions/upload-pages-artifact@v5
        if: inputs.page == 'upload'
        with:
          path: target/page
          # The release's archive is made of this artifact, and needs `.nojekyll`.
          include-hidden-files: true
          retention-days: 7
      # A failed run saves under a key of its own. The next run starts from that cache, and the
      # first one that passes takes the plain key.
      - uses: actions/cache/save@v6
        if: always() && steps.cache.outputs.cache-hit != 'true'
        with:
          path: ${{ env.CACHED }}
          key: ${{ steps.cache.outputs.cache-primary-key }}${{ steps.test.outcome != 'success' && format('-{0}-{1}', github.run_id, github.run_attempt) || '' }}
