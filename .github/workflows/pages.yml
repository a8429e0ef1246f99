# Publishes the course on GitHub Pages. In the repository's settings, set
# Pages > Source to "GitHub Actions". Until then, this workflow does nothing.
#
# It works unchanged in a fork of Reconcile and in the repository of a course of your own. It reads
# these repository variables (Settings > Secrets and variables > Actions > Variables):
#
#   REFERENCES             "never" leaves the reference solutions out
#   REPORT_URL             where "Report a problem" leads
#   RECONCILE_REPOSITORY   for a course of your own: the public repository of Reconcile, as owner/name
#   RECONCILE_REF          a tag or branch of that repository, if not its default branch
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
      - uses: actions/checkout@v7
        with:
          path: course
      - uses: actions/checkout@v7
        if: vars.RECONCILE_REPOSITORY != ''
        with:
          repository: ${{ vars.RECONCILE_REPOSITORY }}
          ref: ${{ vars.RECONCILE_REF }}
          path: reconcile
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Export the course
        working-directory: course
        # A repository variable reaches a step only if it is listed here.
        env:
          REFERENCES: ${{ vars.REFERENCES }}
          REPORT_URL: ${{ vars.REPORT_URL }}
          SITE_URL: ${{ needs.settings.outputs.url }}
          HAS_ISSUES: ${{ github.event.repository.has_issues }}
        run: |
          program=../reconcile/scripts/reconcile.mjs
          [ -f "$program" ] || program=scripts/reconcile.mjs
          if [ ! -f "$program" ]; then
            echo "::error::Set the repository variable RECONCILE_REPOSITORY to the repository of Reconcile, as owner/name."
            exit 1
          fi
          # Lessons may import the course's packages. Reconcile itself comes from the checkout above.
          if [ ! -f scripts/reconcile.mjs ] && [ -f package.json ]; then
            npm pkg delete dependencies.reconcile devDependencies.reconcile
            npm install --ignore-scripts --no-audit
          fi
          # Reports go to this repository's issues, unless those are off (as in a new fork) or the course names a recipient.
          if [ -z "$REPORT_URL" ] && [ "$HAS_ISSUES" = true ] &&
            ! grep -Eq '^report:.*(https?://|mailto:[^?])' content/course.yaml; then
            export REPORT_URL="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/issues/new?title={title}&body={page}"
          fi
          node "$program" export out --url "$SITE_URL"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: course/out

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
        uses: actions/deploy-pages@v5
