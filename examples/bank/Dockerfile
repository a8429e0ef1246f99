# This course as one image. README.md says where the two base images come from; they must be of the same version.
ARG BUILDER_IMAGE=reconcile-builder
ARG SITE_IMAGE=reconcile

FROM ${BUILDER_IMAGE} AS build
# Each course on a machine has its own folder in the cache.
ARG COURSE=course
ENV COURSE_WORKSPACE=/cache/workspace-${COURSE}
COPY . .
# The cache keeps the last build, so only what changed is built and checked again.
RUN --mount=type=cache,id=reconcile-course,target=/cache,sharing=locked \
  reconcile build && reconcile check && cp -a "$COURSE_WORKSPACE/site" /site

FROM ${SITE_IMAGE}
COPY --from=build /site /course
ENV RECONCILE_ROOT=/course
