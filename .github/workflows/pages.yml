# Publishes the course on GitHub Pages. In the repository's settings, set
# Pages > Source to "GitHub Actions". Until then, this workflow does nothing.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  settings:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      pages: read
    outputs:
      url: ${{ steps.pages.outputs.url }}
    steps:
      - name: Look up the site's URL
        id: pages
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if url=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url 2> error.txt); then
            echo "url=$url" >> "$GITHUB_OUTPUT"
          elif grep -q "HTTP 404" error.txt; then
            echo "::notice::To publish the course, set Settings > Pages > Source to GitHub Actions."
          else
            cat error.txt
            exit 1
          fi

  export:
    needs: settings
    if: needs.settings.outputs.url != ''
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm run export -- out --url "$SITE_URL"
        env:
          SITE_URL: ${{ needs.settings.outputs.url }}
          REFERENCES: ${{ vars.REFERENCES }}
          REPORT_URL: ${{ vars.REPORT_URL || format('{0}/{1}/issues/new?title={{title}}&body={{page}}', github.server_url, github.repository) }}
      - uses: actions/upload-pages-artifact@v3
        with:
          path: out

  deploy:
    needs: export
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v4
