#!/bin/sh
# Records the contract fixtures of a release: record.sh RELEASE.jar NAME. See docs/develop/releasing.md.
set -eu
fixtures=$(dirname "$0")
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
"${JAVA_HOME:+$JAVA_HOME/bin/}java" -XX:TieredStopAtLevel=1 \
  --add-opens java.base/java.lang=ALL-UNNAMED --add-opens java.base/java.lang.reflect=ALL-UNNAMED \
  --add-opens java.base/java.util=ALL-UNNAMED --add-opens java.base/sun.nio.ch=ALL-UNNAMED \
  --add-exports java.base/jdk.internal.ref=ALL-UNNAMED \
  --add-exports jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED \
  -cp "$1:$fixtures/../../../../target/test-classes" \
  io.starling.chaos.contract.RecordRelease "$fixtures/$2" "$scratch"
