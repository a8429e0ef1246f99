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
    # CONTRIBUTING.md says why these keep their major version. Security updates are not ignored.
    ignore:
      - { dependency-name: "@types/node", update-types: ["version-update:semver-major"] }
      - { dependency-name: prisma, update-types: ["version-update:semver-major"] }
      - { dependency-name: typescript, update-types: ["version-update:semver-major"] }
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
