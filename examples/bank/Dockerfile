# This course as one image. README.md says where the two base images come from; they must be of the same version.
ARG BUILDER_IMAGE=reconcile-builder
ARG SITE_IMAGE=reconcile

FROM ${BUILDER_IMAGE} AS build
COPY . .
# COPY keeps the course's modes, but the site runs as a user who does not own the files.
RUN reconcile build && reconcile check --published && mv "$COURSE_WORKSPACE/site" /site && chmod -R a+rX /site

FROM ${SITE_IMAGE}
COPY --from=build /site /course
ENV RECONCILE_ROOT=/course
