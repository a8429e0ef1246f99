#!/bin/sh
# The builder image's `reconcile`. It runs as the owner of the mounted course, so that the files it writes belong to the author.
set -eu
owner=$(stat -c %u:%g .)
if [ "$(id -u)" = 0 ] && [ "${owner%:*}" != 0 ]; then
  mkdir -p /cache
  [ "$(stat -c %u:%g /cache)" = "$owner" ] || chown -R "$owner" /cache
  HOME=/cache exec setpriv --reuid "${owner%:*}" --regid "${owner#*:}" --clear-groups "$0" "$@"
fi
# The file is empty unless the image was built with EXTRA_CA_CERTS.
[ ! -s /extra-ca.pem ] || export NODE_EXTRA_CA_CERTS="${NODE_EXTRA_CA_CERTS:-/extra-ca.pem}"
exec node /app/scripts/reconcile.mjs "$@"
