#!/bin/sh
# Renders report.png, the README's picture of an HTML report. Needs a checkout, and Chromium on the PATH or in CHROMIUM.
set -eu

cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

./mvnw -q -B -pl cli -am package -Dtest='StockTest#mistake*' -Dsurefire.failIfNoSpecifiedTests=false

# Chromium does not start as root with its sandbox.
sandbox=
[ "$(id -u)" -ne 0 ] || sandbox=--no-sandbox
"${CHROMIUM:-chromium}" --headless $sandbox --disable-gpu --disable-quic --no-first-run --disable-background-networking \
    --disable-component-update --disable-sync --user-data-dir="$work/profile" --hide-scrollbars \
    --window-size=1440,730 --screenshot="$PWD/docs/images/report.png" "file://$PWD/cli/target/stock-report.html"
