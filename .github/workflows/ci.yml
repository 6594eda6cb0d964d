# Tests each change. A push to a fork's main is tested by pages.yml.
name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  gate:
    if: github.event_name == 'pull_request' || !github.event.repository.fork
    uses: ./.github/workflows/gate.yml
  test:
    needs: gate
    if: needs.gate.outputs.run == 'true'
    uses: ./.github/workflows/test.yml
