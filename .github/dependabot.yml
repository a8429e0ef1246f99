version: 2
updates:
  # Most of what runs in production is a development dependency, because releases bundle it.
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    # The packages in docs/upgrading-dependencies.md need manual steps. They get their own pull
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
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
