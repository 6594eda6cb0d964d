# Runs the parts of `.ci/run --all` side by side. The part `page` builds the artifact `github-pages`, and every
# browser tests that artifact, so a release ships the page that was tested.
name: all
on: workflow_call
permissions:
  contents: read
jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    outputs:
      native: ${{ steps.list.outputs.native }}
      browsers: ${{ steps.list.outputs.browsers }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - id: list
        run: |
          parts=$(cargo xtask parts --json)
          native=$(jq -c 'map(select(.opens_page | not).name) - ["page"]' <<< "$parts")
          browsers=$(jq -c 'map(select(.opens_page).name)' <<< "$parts")
          printf 'native=%s\nbrowsers=%s\n' "$native" "$browsers" >> "$GITHUB_OUTPUT"
  page:
    uses: ./.github/workflows/test.yml
    with:
      arguments: --part page
      page: upload
  native:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.native) }}
    uses: ./.github/workflows/test.yml
    with:
      arguments: --part ${{ matrix.part }}
  browsers:
    needs: [parts, page]
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.browsers) }}
    uses: ./.github/workflows/test.yml
    with:
      arguments: --part ${{ matrix.part }} --page target/page
      page: download
