#!/bin/sh
# Renders ui.png, the README's picture of the page at /ui. Needs a checkout, and Chromium on the PATH.
set -eu

cd "$(dirname "$0")/../.."
# The test is skipped without a browser, and an old picture must not pass for a new one.
rm -f cli/target/pages/member.png
./mvnw -B -ntp -q test -pl cli -am -Dsurefire.failIfNoSpecifiedTests=false \
    -Dtest='StatusPageTest#memberShowsItsReplicasAndItsService'
cp cli/target/pages/member.png docs/images/ui.png
