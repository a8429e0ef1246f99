#!/usr/bin/env bash
# Builds the image for amd64 and arm64, and runs this machine's with a read-only root, no capabilities and no network.
# It does the same with the example course, built from the Dockerfile that `new course` writes.
# It needs neither Docker nor an image registry: the base is Debian from debootstrap, plus the Node.js on the PATH.
# Run it as root, with buildah and debootstrap installed. Arguments go to `buildah build`.
# It runs on SQLite and, where that is installed, on PostgreSQL.
# BASE_ROOT names a debootstrap folder to reuse.
set -euo pipefail
cd "$(dirname "$0")/.."

for tool in buildah debootstrap ip; do
  command -v "$tool" >/dev/null || { echo "$tool is missing. Run: apt-get install buildah debootstrap iproute2" >&2; exit 1; }
done

work=$(mktemp -d)
# Apart from the rest, since PostgreSQL does not run as root.
cluster=$(mktemp -d)
trap 'buildah rm --all >/dev/null; rm -rf --one-file-system "$work" "$cluster"' EXIT
# Its own storage, so the check leaves nothing behind.
buildah() { command buildah --root "$work/storage" --runroot "$work/run" "$@"; }

root=${BASE_ROOT:-$work/root}
[ -d "$root" ] || debootstrap --variant=minbase --include=ca-certificates,libstdc++6 bookworm "$root"
install -D "$(node -p process.execPath)" "$root/usr/local/bin/node"
cp -rT "$(dirname "$(realpath "$(command -v npm)")")/.." "$root/usr/local/lib/npm"
ln -sf ../lib/npm/bin/npm-cli.js "$root/usr/local/bin/npm"
base=$(buildah from scratch)
buildah add --quiet "$base" "$root" /
buildah config --env PATH=/usr/local/bin:/usr/bin:/bin "$base"
buildah commit --quiet --rm "$base" localhost/base

own=$(dpkg --print-architecture)
build() {
  buildah build --isolation chroot --format docker --pull=never --layers --build-arg "BUILDPLATFORM=linux/$own" "$@" .
}
# Sets the variables that describe the image to run.
use() {
  config=$(buildah inspect --type image "$1" | node -p 'JSON.stringify(JSON.parse(fs.readFileSync(0)).Docker.config)')
  user=$(node -p 'JSON.parse(process.argv[1]).User' "$config")
  image=$(buildah mount "$(buildah from --pull=never "$1")")
}
base=localhost/base@$(buildah images --format '{{.Digest}}' localhost/base)
build --platform "linux/$own" --build-arg "NODE_IMAGE=$base" --tag localhost/reconcile "$@"
build --platform "linux/$own" --build-arg "NODE_IMAGE=$base" --target builder --tag localhost/reconcile-builder "$@"

# Outside the image, but in its network and process namespaces: nobody else can reach it, and it ends with the story.
start_postgres() (
  cd "$cluster"
  chown nobody .
  as_nobody() { LC_ALL=C setpriv --reuid nobody --regid nogroup --clear-groups "$@" </dev/null >/dev/null; }
  as_nobody "$postgres/initdb" -D data -U reconcile -A trust -E UTF8 --no-sync
  as_nobody "$postgres/pg_ctl" start -D data -l log -t 900 \
    -o "-h 127.0.0.1 -p 5432 -k $cluster -c fsync=off -c dynamic_shared_memory_type=mmap" || { cat log >&2; exit 1; }
)

# What a container runtime would set up. buildah has no option for a read-only root.
run_locked_down() {
  ip link set lo up
  local url=
  if [ "$1" = postgresql ]; then
    start_postgres
    url=postgresql://reconcile@127.0.0.1:5432/postgres
  fi
  mount --bind "$image" "$image"
  mount --bind "$image/data" "$image/data"
  mount -t proc proc "$image/proc"
  mount -t tmpfs tmpfs "$image/tmp"
  mount -t tmpfs tmpfs "$image/dev"
  touch "$image/dev/null"
  mount --bind /dev/null "$image/dev/null"
  mount -o remount,bind,ro "$image"
  exec chroot "$image" /usr/bin/setpriv --reuid "${user%:*}" --regid "${user#*:}" --clear-groups \
    --bounding-set -all --inh-caps -all --no-new-privs \
    /usr/bin/env -i /usr/local/bin/node --input-type=module - "$config" "$url" "${@:2}"
}
initdb=$(printf '%s\n' /usr/lib/postgresql/*/bin/initdb | sort -V | tail -n 1)
[ -x "$initdb" ] || initdb=$(command -v initdb || true)
postgres=${initdb%/*}
export -f start_postgres run_locked_down
export image user config cluster postgres
story() { unshare --net --mount --ipc --pid --kill-child bash -euc 'run_locked_down "$@"' - "$@" <deploy/image-story.mjs; }
use localhost/reconcile
story sqlite workqueue workqueue "dirty"
if [ -n "$postgres" ]; then
  story postgresql workqueue workqueue "dirty"
else
  echo "Skipped on PostgreSQL, which is not installed here (apt-get install postgresql)."
fi

# An author with nothing but the images, whose files belong to an ordinary user.
course=$work/course
lesson=$course/content/storage/durability/en.mdx
install -d -o 1234 -g 1234 "$course"
buildah run --isolation chroot --volume "$course:/course" "$(buildah from --pull=never localhost/reconcile-builder)" reconcile new course .
[ "$(stat -c %u "$lesson")" = 1234 ] || { echo "The new course's files don't belong to its author." >&2; exit 1; }
# buildah keeps cache mounts in TMPDIR.
build_course() (cd "$course" && TMPDIR=$work build --tag localhost/course)
build_course
printf '\nThis sentence was added later.\n' >>"$lesson"
SECONDS=0
build_course
echo "After an edit to a lesson, the course's image was built in $SECONDS s."
printf '\n[A broken link](lesson:missing)\n' >>"$lesson"
if build_course; then echo "A course with an error was built." >&2; exit 1; fi
use localhost/course
story sqlite bank-account durability "This sentence was added later."
buildah images --format '{{.Name}}: {{.Size}}' | grep -E '/(reconcile|course)'

# The other architecture's image can't run here. Build it on an empty base, which proves that the build needs no
# emulation, and check that all native code in it is for that architecture (the ELF header's e_machine).
if [ "$own" = amd64 ]; then other=arm64 machine=183; else other=amd64 machine=62; fi
build --platform "linux/$other" --from localhost/base --build-arg NODE_IMAGE=scratch --tag localhost/other "$@"
image=$(buildah mount "$(buildah from --pull=never --arch "$other" localhost/other)")
found=$(find "$image" -name '*.node' -exec od -An -tu2 -j18 -N2 {} \; | sort -u | xargs)
[ "$found" = "$machine" ] || { echo "The $other image has native code for ELF machine '$found', not $machine." >&2; exit 1; }
echo "The $other image builds."
