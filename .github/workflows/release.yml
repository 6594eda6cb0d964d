# For a tag `v…`: the page as an archive and as one file, the program `enxame` for three systems, and checksums.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  page:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: cargo xtask dist --out enxame-page
      - run: cargo xtask dist --single-file --out release
      - run: tar -czf release/enxame-page.tar.gz enxame-page
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: release
  program:
    strategy:
      matrix:
        include:
          - system: ubuntu-latest
            targets: x86_64-unknown-linux-gnu
            program: target/x86_64-unknown-linux-gnu/release/enxame
            pack: tar -czf release/enxame-linux.tar.gz -C target/x86_64-unknown-linux-gnu/release enxame
          - system: macos-latest
            targets: aarch64-apple-darwin x86_64-apple-darwin
            program: ./enxame
            pack: lipo -create -output enxame target/*-apple-darwin/release/enxame && tar -czf release/enxame-macos.tar.gz enxame
          - system: windows-latest
            targets: x86_64-pc-windows-msvc
            program: target/x86_64-pc-windows-msvc/release/enxame.exe
            pack: 7z a release/enxame-windows.zip ./target/x86_64-pc-windows-msvc/release/enxame.exe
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
      - uses: actions/checkout@v6
      - run: |
          for target in ${{ matrix.targets }}; do
            rustup target add "$target"
            cargo build --release --package enxame-runner --target "$target"
          done
      - run: mkdir release
      - run: ${{ matrix.pack }}
      - run: ${{ matrix.program }} check lessons
      - if: matrix.system == 'ubuntu-latest'
        run: |
          file ${{ matrix.program }} | grep static
          ${{ matrix.program }} export --all --html --lang pt -o release/apostila.html
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.system }}
          path: release
  publish:
    needs: [page, program]
    runs-on: ubuntu-latest
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: release
          merge-multiple: true
      - run: sha256sum * > SHA256SUMS
        working-directory: release
      # A release that was made on GitHub's web page exists before its tag arrives.
      - run: |
          if gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1; then
            gh release upload --clobber "$GITHUB_REF_NAME" release/*
          else
            gh release create "$GITHUB_REF_NAME" --generate-notes release/*
          fi
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
