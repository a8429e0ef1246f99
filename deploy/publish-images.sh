#!/usr/bin/env bash
# Usage: publish-images.sh <name> <version>
# Pushes the images that `npm run release` has built, as <name> and <name>-builder. Each gets the
# tags <version> and latest, which cover both architectures.
set -euo pipefail
name=$1 version=$2

for suffix in "" -builder; do
  image=$name$suffix
  for arch in amd64 arm64; do
    docker tag "reconcile$suffix:$version-$arch" "$image:$version-$arch"
    docker push "$image:$version-$arch"
  done
  docker buildx imagetools create --tag "$image:$version" --tag "$image:latest" \
    "$image:$version-amd64" "$image:$version-arm64"
done
