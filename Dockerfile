# Reconcile in one container: a read-only root, an ordinary user, one volume. Nothing is fetched at run time.
#   docker build -t reconcile . && docker run -p 3000:3000 -v reconcile-data:/data reconcile
# It must also build with Podman, and with Docker's classic builder, which has no COPY --chmod and no RUN --mount.
# The target `builder` has the tools that build a course of your own (docs/own-course.md):
#   docker build --target builder -t reconcile-builder .

# This tag follows Node's security releases. `npm run release` resolves it to a digest, and records that.
ARG NODE_IMAGE=docker.io/library/node:26-bookworm-slim
# The classic builder does not set BUILDPLATFORM. On arm64, pass it with --build-arg.
# Its default needs another name, because Podman refuses one for it, and an old BuildKit clears it when it is declared.
ARG DEFAULT_PLATFORM=${BUILDPLATFORM:-linux/amd64}
ARG BUILDPLATFORM

# Every command runs in a stage based on this one, on the build machine's architecture, so no target needs emulation.
FROM --platform=${BUILDPLATFORM:-$DEFAULT_PLATFORM} ${NODE_IMAGE} AS install
WORKDIR /app
# The path of a PEM file in the build context, with private certificate authorities. The build and both images trust them.
ARG EXTRA_CA_CERTS=
# A mirror of the npm registry, for networks that cannot reach it. npm ignores an empty value.
ARG NPM_REGISTRY=
ENV NEXT_TELEMETRY_DISABLED=1 npm_config_registry=${NPM_REGISTRY} \
  NODE_EXTRA_CA_CERTS=${EXTRA_CA_CERTS:+/extra-ca.pem}
# BuildKit takes an empty name for the whole context, so another file is copied by default, and then emptied.
COPY ${EXTRA_CA_CERTS:-package.json} /extra-ca.pem
RUN chmod 644 /extra-ca.pem && if [ -z "$EXTRA_CA_CERTS" ]; then : > /extra-ca.pem; fi
# Only these files come before the installs, so that an edit to any other one reuses them.
COPY package.json package-lock.json .npmrc ./
COPY deploy/with-reachable-proxies.mjs deploy/
RUN node deploy/with-reachable-proxies.mjs npm ci --include=dev --ignore-scripts --loglevel=error

# SQLite is the only native code that the site runs. Fetch the target's.
FROM install AS native
ARG TARGETARCH
RUN cpu=$(echo "${TARGETARCH:-$(node -p process.arch)}" | sed s/amd64/x64/) \
  && mkdir /native && cp package.json package-lock.json .npmrc /native \
  && node deploy/with-reachable-proxies.mjs \
    npm ci --prefix /native --omit=dev --ignore-scripts --cpu="$cpu" --loglevel=error

FROM install AS build
COPY . .
# COPY keeps the checkout's modes, but the images run as a user who does not own the files.
RUN find . -path ./node_modules -prune -o ! -type l -exec chmod a+rX {} +
# A checkout with drafts is built in a copy without them, which then takes its place.
# Of the saved results, a course needs only the compiled texts.
RUN node --import tsx scripts/build.ts \
  && if [ -d .releases/without-drafts ]; then \
    for part in content labs public build .next lib/db/generated; do \
      rm -rf $part && mv .releases/without-drafts/$part $part || exit 1; \
    done && rm -r .releases; fi \
  && find build/results -mindepth 1 -maxdepth 1 ! -name text -exec rm -r {} +
COPY --from=native /native/node_modules/@libsql /native
# The file .prebuilt tells the launcher that this is an image: it installs nothing, and ignores published releases.
RUN rm -r .next/standalone/node_modules/@libsql/linux-* \
  && cp -r /native/linux-* .next/standalone/node_modules/@libsql/ \
  && mkdir /data && touch .prebuilt

FROM ${NODE_IMAGE} AS run
ARG NODE_IMAGE
LABEL org.opencontainers.image.base.name=${NODE_IMAGE}
ARG EXTRA_CA_CERTS=
ENV NODE_ENV=production PORT=3000 DATA_DIR=/data NODE_EXTRA_CA_CERTS=${EXTRA_CA_CERTS:+/extra-ca.pem}
WORKDIR /app
COPY --from=install /extra-ca.pem /extra-ca.pem
COPY --from=build /app/package.json /app/LICENSE /app/NOTICE /app/.prebuilt ./
COPY --from=build /app/scripts/*.mjs ./scripts/
COPY --from=build /app/scripts/launcher/*.mjs ./scripts/launcher/
COPY --from=build /app/.next/standalone ./.next/standalone
COPY --from=build /app/build ./build
COPY --from=build /app/content ./content
COPY --from=build /app/labs ./labs
COPY --from=build /app/prisma ./prisma
# Owned by the user that serves, so that a fresh named volume is writable for it.
COPY --from=build --chown=1000:1000 /data /data
USER 1000:1000
VOLUME /data
EXPOSE 3000
HEALTHCHECK --interval=10s --timeout=5s --start-period=30s \
  CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.PORT}/api/readyz`).then(async (r) => { console.log(await r.text()); process.exit(r.ok ? 0 : 1); }, () => process.exit(1))"]
CMD ["node", "scripts/serve.mjs"]

# The compilers are native code too.
FROM build AS tools
ARG TARGETARCH
RUN cpu=$(echo "${TARGETARCH:-$(node -p process.arch)}" | sed s/amd64/x64/) \
  && { [ "$cpu" = "$(node -p process.arch)" ] || node deploy/with-reachable-proxies.mjs \
    npm ci --include=dev --ignore-scripts --cpu="$cpu" --loglevel=error; } \
  && rm -rf node_modules/*/*-musl node_modules/.cache
# A checkout on Windows has no executable bits.
RUN chmod 755 deploy/builder-entrypoint.sh

FROM ${NODE_IMAGE} AS builder
ARG NODE_IMAGE
LABEL org.opencontainers.image.base.name=${NODE_IMAGE}
ENV NEXT_TELEMETRY_DISABLED=1 COURSE_WORKSPACE=/cache/workspace DATA_DIR=/cache/data
# A published port does not reach the container's loopback address. The author chooses where to publish it.
ENV RECONCILE_PREVIEW_HOST=0.0.0.0
COPY --from=install /extra-ca.pem /extra-ca.pem
COPY --from=tools /app /app
COPY --from=tools /app/deploy/builder-entrypoint.sh /usr/local/bin/reconcile
WORKDIR /course
ENTRYPOINT ["reconcile"]
CMD ["--help"]

# The last stage is the default target. The classic builder builds every stage before its target, so
# compose.yaml names `run` to skip the two above.
FROM run
