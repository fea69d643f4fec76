#!/usr/bin/env bash
# Updates the list of Java libraries at the end of the third-party notices. The file is checked in, so that every jar
# and image has it, and no build has to wait for the plugin. See RELEASING.md.
set -euo pipefail
cd "$(dirname "$0")/.."

notices=src/main/resources/META-INF/THIRD-PARTY-NOTICES.txt
mvn -q -B -P notices -Dmaven.test.skip license:add-third-party
sed '/^This list is generated/q' "$notices" | cat - target/generated-sources/license/THIRD-PARTY.txt > target/notices.txt
mv target/notices.txt "$notices"
