name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read
  actions: read

jobs:
  all:
    uses: ./.github/workflows/tests.yml
    with:
      tier: all
