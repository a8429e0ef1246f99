#!/bin/sh
# The builder image's `reconcile`. It runs as the owner of the mounted course, so that the files it writes belong to the author.
set -eu
owner=$(stat -c %u:%g .)
if [ "$(id -u)" = 0 ] && [ "${owner%:*}" != 0 ]; then
  mkdir -p /cache
  [ "$(stat -c %u:%g /cache)" = "$owner" ] || chown -R "$owner" /cache
  HOME=/cache exec setpriv --reuid "${owner%:*}" --regid "${owner#*:}" --clear-groups "$0" "$@"
fi
exec node /app/scripts/reconcile.mjs "$@"
