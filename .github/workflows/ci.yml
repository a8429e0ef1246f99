# Runs every test, as parallel jobs (CONTRIBUTING.md). A release calls this workflow first.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # Every other job needs this one. A fork or a private copy usually only publishes a course, so it
  # runs the tests only by hand or for a release.
  wanted:
    if: >-
      !(github.event.repository.fork || github.event.repository.private) ||
      github.event_name == 'workflow_dispatch' || github.ref_type == 'tag'
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - run: echo "The tests run for this event."

  tests:
    needs: wanted
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    runs-on: ubuntu-latest
    # .ci/run installs Debian's browsers and servers, as root.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g
    # .ci/run stops by itself after 88 minutes, and reports the failures so far.
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests read the code of earlier releases from the history.
          fetch-depth: 0
      - name: Let Git work in a checkout that belongs to another user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - name: Give root its home folder, without which Firefox refuses to start
        run: chown root "$HOME"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          generate-run-shell: false
      - run: bash .ci/run ${{ matrix.shard }}
      - name: Keep the logs and screenshots of a failed run
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.shard }}
          path: test-results

  # Installs, builds and starts the site, verifies a pass, and restores a backup.
  first-day:
    needs: wanted
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest, ubuntu-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci --include=dev
      - run: npm run check-first-day

  # Builds the image on the official base, and starts it as the README says.
  image:
    needs: wanted
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - name: Give the checkout the modes of umask 027
        run: chmod -R g-w,o-rwx .
      - run: docker compose up -d
      - name: Wait until the site can grade, and open a lesson
        run: |
          curl --fail --retry 60 --retry-delay 5 --retry-all-errors http://localhost:3000/api/readyz
          curl --fail --output /dev/null http://localhost:3000/en/learn/workqueue
      - name: Show the site's log
        if: failure()
        run: docker compose logs
