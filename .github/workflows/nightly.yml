# Plays every sweep whole, where ci.yml plays a share of each.
name: nightly
on:
  schedule:
    - cron: "43 5 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      arguments: --all
