# Decides whether the project's own checks run. They reject an untranslated lesson, so a teacher's copy skips them.
name: gate
on:
  workflow_call:
    outputs:
      run:
        description: '"true" for a manual run, or if every lesson has a translation'
        value: ${{ jobs.gate.outputs.run }}
permissions:
  contents: read
jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      run: ${{ steps.lessons.outputs.run }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # A pull request's base branch decides, so a new lesson cannot switch off its own tests.
          ref: ${{ github.base_ref }}
          sparse-checkout: lessons
      - id: lessons
        run: |
          run=true
          for file in lessons/*.md; do
            name=$(basename "$file" .md)
            if [[ "$GITHUB_EVENT_NAME" != workflow_dispatch && "$name" != README &&
              ! -f "lessons/en/$name.txt" && ! -f "lessons/es/$name.txt" ]]; then
              echo "::notice::$file has no translation, so Enxame's own checks are skipped. The workflow pages validates it."
              run=false
            fi
          done
          echo "run=$run" >> "$GITHUB_OUTPUT"
