# For each tag, vX.Y.Z from tools/release: builds and tests everything, attaches the packages to a release, and
# publishes the pages as /X.Y.Z/ and, if none is newer, as /latest/. For that the settings of the repository have
# to name the branch gh-pages as the source of its pages, once.
name: Release
on:
  push:
    tags: ['v*']

permissions: {}

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: debian:12
      options: --shm-size=1g # browsers share pictures there
    env:
      HOME: /root # Firefox refuses a home that is not its user's
    permissions:
      contents: read
    steps:
      - name: Install git
        run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the tests of earlier releases come from their commits
      - name: Compare the tag with the version
        run: |
          git config --global --add safe.directory "$PWD"
          grep -F "\"version\": \"${GITHUB_REF_NAME#v}\"" package.json
      - name: Build and test
        run: tools/test --all
      - name: Make the packages
        env:
          MICROSIMS_SITE: ${{ vars.MICROSIMS_SITE }} # the public address, for previews of links
        run: tools/package
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: packages/
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: pages
          path: dist/
          include-hidden-files: true
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-latest
    concurrency: publish # one after the other: each adds to the same branch
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/download-artifact@v8
        with:
          path: built
      - name: Attach the packages
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" built/packages/* --clobber
      - name: Publish the pages
        run: .ci/publish built/pages "${GITHUB_REF_NAME#v}"
