#!/usr/bin/env bash
# Builds the files of a release into target/release, and rehearses the release with them. It publishes nothing. See
# RELEASING.md.
#   scripts/release.sh <repository URL>
# The version is that of pom.xml, without -SNAPSHOT. Needs Java, Maven, Gradle, Node, jq, curl, GnuPG, and a Python with
# build, flit_core 4, twine 7, pytest and boto3.
set -euo pipefail
cd "$(dirname "$0")/.."

[[ $# == 1 && $1 == http*://* ]] || { echo 'Usage: scripts/release.sh <repository URL>' >&2; exit 1; }
repository=${1%/}
checkout=$PWD
out=$PWD/target/release
version=$(awk -F '[<>]' '/<version>/ && ++n == 2 { sub(/-SNAPSHOT$/, "", $3); print $3; exit }' pom.xml)

# Each platform, as it is named by the clients, by PostgreSQL's archives, and by Amazon Corretto Crypto Provider
platforms=(linux-amd64:linux-amd64:linux-x86_64 linux-arm64:linux-arm64v8:linux-aarch_64
  mac-amd64:darwin-amd64:osx-x86_64 mac-arm64:darwin-arm64v8:osx-aarch_64 windows-amd64:windows-amd64:)

# The build works on a copy of the files that Git knows, because it changes some, and must not pick up an earlier build
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
git ls-files -z | tar --null -T - -cf - | tar -C "$copy" -xf -
rm -rf "$out"
mkdir -p "$out"/{github,maven,npm,pypi}
git log -1 --no-show-signature --abbrev=8 --format=git.commit.id.abbrev=%h > "$copy/src/main/resources/git.properties"
cd "$copy"
sed -i.old "s|<version>$version-SNAPSHOT<|<version>$version<|" pom.xml clients/java/pom.xml
sed -i.old "s|](\.\./\.\./|]($repository/blob/v$version/|g" clients/{node,python}/README.md
rm clients/{node,python}/README.md.old

notices=src/main/resources/META-INF/THIRD-PARTY-NOTICES.txt
scripts/notices.sh
diff "$checkout/$notices" "$notices" || { echo 'The third-party notices are out of date. Run scripts/notices.sh.' >&2; exit 1; }

jars='{}'
compiled=false
for entry in "${platforms[@]}"; do
  IFS=: read -r platform postgres corretto <<< "$entry"
  postgres=embedded-postgres-binaries-$postgres
  profiles=release,corretto
  [[ -n $corretto ]] || profiles='release,!corretto'
  # Selects this platform's profile, and turns off the others, one of which may match the build machine
  for other in linux-arm64 mac-amd64 mac-arm64 windows-amd64; do
    if [[ $other == "$platform" ]]; then profiles+=,postgres-$other; else profiles+=',!'postgres-$other; fi
  done
  name=polyqueue-$version-$platform
  echo "Building $name.jar"
  rm -f target/polyqueue.jar
  mvn -q -B -P "$profiles" -Dmaven.test.skip -Dmaven.main.skip=$compiled package
  compiled=true
  bundled=$(jar tf target/polyqueue.jar | sed -n 's|.*/\(embedded-postgres-binaries-.*\)-[0-9.]*\.jar$|\1|p')
  [[ $bundled == "$postgres" ]] || { echo "$name.jar must contain only $postgres, but contains: $bundled" >&2; exit 1; }
  bundled=$(jar tf target/polyqueue.jar | sed -n 's|.*/AmazonCorrettoCryptoProvider-[0-9.]*-\(.*\)\.jar$|\1|p')
  [[ $bundled == "$corretto" ]] || { echo "$name.jar contains the wrong RSA library: ${bundled:-none}" >&2; exit 1; }
  cp target/polyqueue.jar "$out/github/$name.jar"
  cp target/classes/META-INF/sbom/application.cdx.json "$out/github/$name.cdx.json"
  jars=$(jq --arg platform "$platform" --arg path "v$version/$name.jar" --argjson size "$(wc -c < target/polyqueue.jar)" \
    --arg sha256 "$(sha256sum target/polyqueue.jar | cut -d ' ' -f 1)" '.[$platform] = {$path, $size, $sha256}' <<< "$jars")
done
(cd "$out/github" && sha256sum polyqueue-* > SHA256SUMS)

# This file tells each client where its server is, and what the checksum must be
for directory in java/src/main/resources/dev/polyqueue/junit node/lib python/pytest_polyqueue; do
  mkdir -p "clients/$directory"
  jq --arg url "$repository/releases/download" '{$url, jars: .}' <<< "$jars" > "clients/$directory/release.json"
done

echo 'Building the clients'
mvn -q -B -P release -Drepository.url="$repository" -f clients/java package
artifact=$out/maven/dev/polyqueue/polyqueue-junit/$version
mkdir -p "$artifact"
cp "clients/java/target/polyqueue-junit-$version"{,-sources,-javadoc}.jar "$artifact"
jar uf "$artifact/polyqueue-junit-$version-javadoc.jar" -C clients/java/src/main/resources META-INF/LICENSE
cp clients/java/target/.flattened-pom.xml "$artifact/polyqueue-junit-$version.pom"

(
  cd clients/node
  npm pkg set version="$version" repository.type=git repository.url="git+$repository.git" repository.directory=clients/node
  npm pack --silent --pack-destination "$out/npm" > /dev/null
)

sed -i.old "s|^version = .*|version = \"$version\"|" clients/python/pyproject.toml
printf '\n[project.urls]\nSource = "%s"\n' "$repository" >> clients/python/pyproject.toml
python3 -m build --no-isolation --outdir "$out/pypi" clients/python > /dev/null

"$checkout/scripts/release/rehearse.sh" "$out"
