# Publishes main on GitHub Pages, without a release: by hand, and in a fork at every push.
# The repository allows it once: Settings → Pages → Source: GitHub Actions.
name: pages
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions: {}
# Runs take turns, so that a slow one cannot publish an older commit over a newer one.
concurrency: pages
jobs:
  test:
    if: github.event_name == 'workflow_dispatch' || github.event.repository.fork
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml
    with:
      # The other stages expect our course and its translations, and would refuse a new lesson.
      # `.ci/run` knows these arguments, and installs no browser for them.
      arguments: --all lessons page
      edited-lessons: true
      page: upload
  deploy:
    needs: test
    permissions:
      pages: write
      id-token: write
    uses: ./.github/workflows/deploy.yml
