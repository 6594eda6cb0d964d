# Puts the page that test.yml uploaded on GitHub Pages. docs/dev/releasing.md has the settings that allow it.
name: deploy
on: workflow_call
permissions:
  pages: write
  id-token: write
jobs:
  deploy:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    # A deployment that is stopped half way makes the next one fail.
    concurrency:
      group: deploy
      cancel-in-progress: false
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: deploy
