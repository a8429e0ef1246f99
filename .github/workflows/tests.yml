# The other workflows call this one to run the tests (CONTRIBUTING.md).
name: Tests

on:
  workflow_call:
    inputs:
      tier:
        description: ci for one job with one slice, or all for a job for each slice
        type: string
        required: true

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      slices: ${{ steps.list.outputs.slices }}
    steps:
      - uses: actions/checkout@v6
        with:
          sparse-checkout: tests/slices.json
          sparse-checkout-cone-mode: false
      - name: List the slices, or leave the choice of one to .ci/run
        id: list
        env:
          TIER: ${{ inputs.tier }}
        run: |
          slices=$(jq -c 'if env.TIER == "all" then ["quick"] + keys_unsorted else [""] end' tests/slices.json)
          echo "slices=$slices" >> "$GITHUB_OUTPUT"

  tests:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        slice: ${{ fromJSON(needs.list.outputs.slices) }}
    runs-on: ubuntu-latest
    # .ci/run installs Debian's browsers and servers, as root.
    container:
      image: node:20-bookworm
      options: --init --shm-size=2g
    # .ci/run stops by itself after 50 minutes, and says what was running.
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - name: Let Git work in a checkout that belongs to another user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Give root its home folder, without which Firefox refuses to start
        run: chown root "$HOME"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          generate-run-shell: false
      - run: bash .ci/run ${SLICE:+--only "$SLICE"}
        env:
          SLICE: ${{ matrix.slice }}
      - name: Keep the logs and screenshots of a failed run
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-results-${{ matrix.slice }}
          path: test-results
