# Tests each change. A push to a fork's main is tested by pages.yml.
name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    if: github.event_name == 'pull_request' || !github.event.repository.fork
    uses: ./.github/workflows/test.yml
