# For a tag `v…` whose commit passes all tests: a release, and its page on GitHub Pages.
# docs/release-notes.md lists the files, and `cargo xtask tidy` compares the two.
name: release
on:
  push:
    tags: ["v*"]
permissions: {}
env:
  # The address that the build links to (lessons/src/project.rs).
  ENXAME_REPOSITORY: ${{ github.repository }}
jobs:
  notes:
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # The program finds its own release by its version.
      - run: |
          version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error file=Cargo.toml::The tag is $GITHUB_REF_NAME, but this version needs the tag v$version."
            exit 1
          fi
      # A release has a title of its own, and its page does not stand in docs/.
      - run: |
          docs="https://github.com/$ENXAME_REPOSITORY/blob/$GITHUB_REF_NAME/docs"
          sed -E "1,3d; s|\]\(([^):]+)\)|]($docs/\1)|g" docs/release-notes.md > notes.md
      - uses: actions/upload-artifact@v7
        with:
          name: notes
          path: notes.md
          if-no-files-found: error
  test:
    needs: notes
    permissions:
      contents: read
    uses: ./.github/workflows/all.yml
  program:
    needs: notes
    permissions:
      contents: read
    strategy:
      matrix:
        include:
          - system: ubuntu-24.04
            targets: x86_64-unknown-linux-gnu
            program: target/x86_64-unknown-linux-gnu/download/enxame
            pack: tar -czf release/enxame-linux.tar.gz -C target/x86_64-unknown-linux-gnu/download enxame
          - system: macos-26
            targets: aarch64-apple-darwin x86_64-apple-darwin
            program: ./enxame
            pack: lipo -create -output enxame target/*-apple-darwin/download/enxame && tar -czf release/enxame-macos.tar.gz enxame
          - system: windows-2025
            targets: x86_64-pc-windows-msvc
            program: target/x86_64-pc-windows-msvc/download/enxame.exe
            pack: 7z a release/enxame-windows.zip ./target/x86_64-pc-windows-msvc/download/enxame.exe
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    env:
      # The program brings its C library along: the builder's glibc is newer than a teacher's, and a clean Windows has
      # no VCRUNTIME140.dll.
      CARGO_TARGET_X86_64_UNKNOWN_LINUX_GNU_RUSTFLAGS: -C target-feature=+crt-static
      CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_RUSTFLAGS: -C target-feature=+crt-static
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - run: |
          for target in ${{ matrix.targets }}; do
            rustup target add "$target"
            cargo build --locked --profile download --package enxame-runner --target "$target"
          done
      - run: mkdir release
      - run: ${{ matrix.pack }}
      - run: ${{ matrix.program }} check lessons
      - if: runner.os == 'Linux'
        run: |
          file ${{ matrix.program }} | grep static
          ${{ matrix.program }} export --all --html --lang pt -o release/apostila.html
      - uses: actions/upload-artifact@v7
        with:
          name: program-${{ matrix.system }}
          path: release
          if-no-files-found: error
  publish:
    needs: [test, program]
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: program-*
          path: release
          merge-multiple: true
      - uses: actions/download-artifact@v8
        with:
          name: github-pages
          path: tested
      - uses: actions/download-artifact@v8
        with:
          name: notes
      - run: |
          mkdir enxame-page
          tar -xf tested/*.tar -C enxame-page
          cp enxame-page/enxame.html release/enxame.html
          tar -czf release/enxame-page.tar.gz enxame-page
      # `enxame site` finds the page beside the program.
      - working-directory: release
        run: |
          for archive in enxame-linux.tar.gz enxame-macos.tar.gz; do
            tar -xzf "$archive"
            tar -czf "$archive" enxame enxame-page.tar.gz
            rm enxame
          done
          zip enxame-windows.zip enxame-page.tar.gz
      - run: |
          (cd release && sha256sum -- *) > SHA256SUMS
          mv SHA256SUMS release/SHA256SUMS
      # A release that was made on GitHub's web page exists before its tag arrives.
      - run: |
          if gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1; then
            gh release upload --clobber "$GITHUB_REF_NAME" release/*
            gh release edit "$GITHUB_REF_NAME" --notes-file notes.md
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --title "Enxame ${GITHUB_REF_NAME#v}" \
              --notes-file notes.md release/*
          fi
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
  deploy:
    needs: publish
    permissions:
      pages: write
      id-token: write
    uses: ./.github/workflows/deploy.yml
