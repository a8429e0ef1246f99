name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/ci.yml

  release:
    needs: tests
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v7
      - name: Check that the tag is the package's version
        run: test "$GITHUB_REF_NAME" = "v$(jq -r .version package.json)"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Make room for four images and their files
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      - run: npm ci --include=dev
      - name: Audit the dependencies
        # An advisory does not stop a release, which may itself carry a security fix (SECURITY.md).
        run: |
          mkdir -p dist
          report="dist/reconcile-${GITHUB_REF_NAME#v}-npm-audit.txt"
          npm audit --include=dev > "$report" 2>&1 ||
            echo "::warning::npm audit found advisories, or could not run. Read its report in this step's log."
          cat "$report"
      - name: Check that the built-in course is recorded
        run: npm run record-course && git diff --exit-code lib/content/schema/built-in.json scripts/build-tools/built-in-labs.json
      - name: Build the package, and the image for amd64 and arm64
        run: npm run release
      - name: Sign in to GitHub's container registry
        run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
        env:
          GH_TOKEN: ${{ github.token }}
      - name: Publish the images under the repository's name
        # An image's name has to be in lowercase.
        run: bash deploy/publish-images.sh "ghcr.io/${GITHUB_REPOSITORY,,}" "${GITHUB_REF_NAME#v}"
      - name: Publish the release, with its section of the changelog
        run: |
          files="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME"
          awk -v title="## ${GITHUB_REF_NAME#v}" '/^## / { found = $0 == title; next } found' CHANGELOG.md |
            sed -E "s|]\(([^):]+)\)|]($files/\1)|g" |
            gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --notes-file -
        env:
          GH_TOKEN: ${{ github.token }}
