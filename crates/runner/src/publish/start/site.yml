# Validates the lessons at each change, and publishes the default branch on GitHub Pages.
name: site
on: [push, pull_request, workflow_dispatch]
permissions: {}
env:
  ENXAME_RELEASE: https://github.com/{repository}/releases/download/v{version}
  ENXAME_LANG: "{language}"
jobs:
  build:
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: |
          for file in enxame-linux.tar.gz SHA256SUMS; do
            curl --fail --silent --show-error --location --retry 3 --remote-name "$ENXAME_RELEASE/$file"
          done
          sha256sum --check --ignore-missing SHA256SUMS
          tar -xzf enxame-linux.tar.gz
      - run: ./enxame site --format github
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
  deploy:
    if: github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
    needs: build
    permissions:
      pages: write
      id-token: write
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    concurrency: deploy
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: deploy
