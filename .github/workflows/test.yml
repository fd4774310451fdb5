# Runs tools/test --ci on every pull request, and tools/test --all when release.yml calls it for a push to main.
name: Test
on:
  pull_request:
  workflow_call:
    inputs:
      commit:
        description: The commit to test
        type: string
        required: true

permissions:
  contents: read

concurrency: # a new push replaces a pull request's run, but every push to main keeps its own
  group: ${{ github.workflow }}-tests-${{ github.event.pull_request.number || inputs.commit }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.tier }} tier, ${{ matrix.side }}
    strategy:
      fail-fast: false
      matrix:
        tier: ${{ fromJSON(github.event_name == 'pull_request' && '["default", "ci"]' || '["default", "ci", "release"]') }}
        side: [native, web]
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: debian:12
      options: --shm-size=1g # Chromium keeps its frames in shared memory
    env:
      HOME: /root # Firefox refuses a home that is not its user's
      CCACHE_DIR: /ccache
      CCACHE_MAXSIZE: 1G
    steps:
      - name: Install git, and zstd for the cache
        run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git zstd
      - uses: actions/checkout@v6
        with:
          ref: ${{ inputs.commit }}
          fetch-depth: 0 # tools/tidy reads old commits
      - name: Restore the compiler cache
        id: cache
        uses: actions/cache/restore@v5
        with:
          path: /ccache
          key: ccache-${{ matrix.tier }}-${{ matrix.side }}-${{ github.sha }}
          restore-keys: ccache-${{ matrix.tier }}-${{ matrix.side }}-
      - name: Build and test
        env:
          JOB: ${{ matrix.tier }} ${{ matrix.side }}
        run: |
          git config --global --add safe.directory "$PWD"
          case $JOB in
            # Comparing the transaction engine with PostgreSQL takes the parts core and web in one run.
            'release web') tools/test --tier=release core web ;;
            'release native') tools/test --tier=release sims ;;
            *web) tools/test "--tier=${JOB% *}" web ;;
            *native) tools/test "--tier=${JOB% *}" core sims ;;
          esac
      - name: Save the compiler cache, even if a test failed
        if: ${{ !cancelled() && github.event_name == 'push' && inputs.commit == github.sha && steps.cache.outputs.cache-hit != 'true' }}
        uses: actions/cache/save@v5
        with:
          path: /ccache
          key: ${{ steps.cache.outputs.cache-primary-key }}
