#!/usr/bin/env bash
# Publishes the files that scripts/release.sh has built to local stand-ins for the registries and the download page.
# Then installs each client from there into a new project, and runs a first test. The projects see neither the checkout,
# nor the user's local Maven repository, nor the user's cache. Other libraries, such as AWS's SDKs, come from the real
# registries.
#   scripts/release/rehearse.sh target/release
set -euo pipefail

release=$(cd "${1:?pass the release directory}" && pwd)
here=$(cd "$(dirname "$0")" && pwd)
version=$(ls "$release/maven/dev/polyqueue/polyqueue-junit")
scratch=$(mktemp -d)
site=$scratch/site
stand_ins=

clean_up() {
  [[ -z $stand_ins ]] || kill "$stand_ins"
  gpgconf --kill gpg-agent
  rm -rf "$scratch"
}

# check <what> <function>: shows its output only if it fails
check() {
  local code log=$scratch/$2.log
  set +e
  (
    set -ex
    "$2"
  ) > "$log" 2>&1 < /dev/null
  code=$?
  set -e
  ((code == 0)) || { tail -n 80 "$log" >&2; echo "FAILED  $1" >&2; exit 1; }
  printf '%4d s  ok  %s\n' "$SECONDS" "$1"
}

unset "${!POLYQUEUE_@}" "${!AWS_@}" CLASSPATH NODE_PATH PYTHONPATH
export GNUPGHOME=$scratch/gnupg GRADLE_USER_HOME=$scratch/gradle npm_config_cache=$scratch/npm XDG_CACHE_HOME=$scratch/cache
trap clean_up EXIT
mkdir -m 700 "$GNUPGHOME" "$site"
cp -R "$here/projects" "$scratch"
cd "$scratch"

mkfifo address
python3 "$here/stand-ins.py" "$site" > address 2> requests &
stand_ins=$!
read -r -t 60 url < address
export POLYQUEUE_EPHEMERAL=true

notices() {
  python3 "$here/check-notices.py" "$release"
}

publish_on_central() {
  export CENTRAL_URL=$url/central CENTRAL_USERNAME=rehearsal CENTRAL_PASSWORD=rehearsal GPG_PASSPHRASE=rehearsal GPG_KEY
  local gpg=(gpg --quiet --batch --pinentry-mode loopback --passphrase "$GPG_PASSPHRASE") signature
  "${gpg[@]}" --quick-generate-key Rehearsal ed25519
  GPG_KEY=$("${gpg[@]}" --armor --export-secret-keys)
  "$here/central.sh" --check
  GPG_PASSPHRASE=wrong "$here/central.sh" --check && return 1
  CENTRAL_PASSWORD=wrong "$here/central.sh" --check && return 1
  "$here/central.sh" "$release/maven"
  for signature in "$site"/maven/dev/polyqueue/*/*/*.asc; do
    gpg --verify "$signature" "$release/maven/$(realpath --relative-to "$site/maven" "${signature%.asc}")"
  done
}

publish_the_rest() {
  npm publish "$release"/npm/*.tgz --registry "$url/npm/" "--${url#http:}/npm/:_authToken=rehearsal" --tag latest
  python3 -m twine check --strict "$release"/pypi/*
  mkdir "$site/pypi" "$site/assets"
  ln -s "$release/pypi" "$site/pypi/pytest-polyqueue"
  local project
  for project in java python node; do
    mkdir "$site/assets/$project"
    ln -s "$release/github" "$site/assets/$project/v$version"
  done
}

# first_test <project> <command...>: each project has its own cache and mirror, from which it must have downloaded
# exactly once
first_test() {
  (cd "projects/$1" && XDG_CACHE_HOME=$scratch/cache-$1 POLYQUEUE_DOWNLOAD_URL=$url/download/$1 timeout 1200 "${@:2}") 2>&1 |
    tee "$1.output"
  [[ $(grep -c "GET /assets/$1/" requests) == 1 ]]
}

showed_progress() {
  grep -q 'Polyqueue has downloaded 100%' "$1.output"
}

with_maven() {
  first_test java mvn -B -ntp -Dmaven.repo.local="$scratch/m2" -Drelease.repository="$url/maven" -Drelease.version="$version" \
    -DfailIfNoTests test
  showed_progress java
}

with_gradle() {
  first_test java gradle --no-daemon --console plain -PreleaseRepository="$url/maven" -PreleaseVersion="$version" test
  grep -q PASSED java.output
}

with_pytest() {
  python3 -m pip install --no-deps --pre --index-url "$url/pypi" --target "$scratch/site-packages" pytest-polyqueue
  PYTHONPATH=$scratch/site-packages first_test python python3 -m pytest
  showed_progress python
}

with_node() {
  npm install --prefix projects/node --no-audit --no-fund
  npm install --prefix projects/node --no-audit --no-fund --save-dev --registry "$url/npm/" polyqueue-test
  first_test node node --test --test-reporter tap first.test.mjs
  showed_progress node
  grep -qx '# pass 1' node.output
}

check 'every archive has the license, and the third-party notices name every bundled library' notices
check 'the Maven files are signed and published to the Maven Central stand-in' publish_on_central
check 'the other files are published to the npm, PyPI and download page stand-ins' publish_the_rest
{
  check 'a first test with Maven' with_maven
  check 'a first test with Gradle, which reuses the downloaded server' with_gradle
} &
languages=($!)
check 'a first test with pytest' with_pytest &
languages+=($!)
check 'a first test with Node' with_node &
languages+=($!)
status=0
for language in "${languages[@]}"; do
  wait "$language" || status=1
done
((status == 0))
echo "The release rehearsal for Polyqueue $version passed"
