version: 2
updates:
  # Most of what runs in production is a development dependency, because releases bundle it.
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    # The packages that CONTRIBUTING.md names need manual steps. They get their own pull
    # requests, so that they don't hold up the other updates.
    groups:
      prisma:
        patterns: [prisma, "@prisma/*"]
      vitest:
        patterns: [vitest, "@vitest/*"]
      minor-and-patch:
        update-types: [minor, patch]
        exclude-patterns:
          [quickjs-wasi, prisma, "@prisma/*", vitest, "@vitest/*", next, mdx-bundler]
    # The newer versions of these packages don't support Node 20. Security updates are not ignored.
    ignore:
      - { dependency-name: "@prisma/*", update-types: ["version-update:semver-major"] }
      - { dependency-name: "@types/node", update-types: ["version-update:semver-major"] }
      - { dependency-name: "@vitest/*", update-types: ["version-update:semver-major"] }
      - { dependency-name: commander, update-types: ["version-update:semver-major"] }
      - { dependency-name: cookie, update-types: ["version-update:semver-major"] }
      - { dependency-name: fast-check, update-types: ["version-update:semver-major"] }
      - { dependency-name: ical-generator, update-types: ["version-update:semver-major"] }
      - { dependency-name: pg-boss, update-types: ["version-update:semver-major"] }
      - { dependency-name: prisma, update-types: ["version-update:semver-major"] }
      - { dependency-name: puppeteer-core, update-types: ["version-update:semver-major"] }
      - { dependency-name: ts-fsrs, update-types: ["version-update:semver-major"] }
      - { dependency-name: typescript, update-types: ["version-update:semver-major"] }
      - { dependency-name: vitest, update-types: ["version-update:semver-major"] }
      - dependency-name: image-size
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: katex
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: selenium-webdriver
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
