# shellcheck shell=bash
# Builds stand-ins for images that cannot be pulled, from what is on this machine and from the packages of Debian,
# conda-forge and Maven. They have the names of the official images and all that is needed of them here. Sourced by
# scripts/containers.sh.
: "${work:?}" "${log:?}"

stand_in_base=
jdk=

provide_image() {
  local image=$1
  if docker image inspect "$image" >/dev/null 2>&1; then
    say "ok  $image is available locally"
  elif timeout 300 docker pull -q "$image" >"$log" 2>&1; then
    say "ok  $image was pulled"
  else
    [[ -n $own_engine ]] || skip "$image is not available locally and cannot be pulled"
    if [[ $image == */aws-cli:* ]]; then
      command -v micromamba >/dev/null || skip "images cannot be pulled, and the AWS CLI stand-in needs micromamba"
      check "$image has a stand-in" aws_cli_stand_in "$image"
      return
    fi
    [[ $image != */golang:* ]] || command -v go >/dev/null || skip "images cannot be pulled, and a stand-in needs Go"
    if [[ -z $stand_in_base ]]; then
      jdk=$(mvn -B -v | sed -n 's/^Java version: .*, runtime: //p')
      check "images cannot be pulled, so a base image for their stand-ins is built" make_base "$work/root"
      stand_in_base=polyqueue-stand-in
    fi
    check "$image has a stand-in" stand_in "$image"
  fi
}

# Builds a minimal Debian with this machine's Java and Maven, and the PostgreSQL that is bundled with Polyqueue
make_base() {
  make_debian "$1"
  mkdir -p "$1/opt/java/openjdk"
  tar -C "$jdk" --dereference --exclude=./lib/src.zip --exclude=./jmods --exclude=./man -c . | tar -C "$1/opt/java/openjdk" -x
  cp -aL "$(mvn -v | sed -n 's/^Maven home: //p')" "$1/opt/maven"
  add_postgres "$1"
  tar -C "$1" -c . | docker import - polyqueue-stand-in
  rm -rf "$1"
}

# Installs Debian from the mirror that this machine uses
make_debian() {
  local mirror
  mirror=$(apt-get indextargets --format "\$(REPO_URI)" 'Created-By: Packages' 2>/dev/null | grep '/debian/*$' | head -n 1)
  debootstrap --variant=minbase "$(. /etc/os-release && echo "$VERSION_CODENAME")" "$1" ${mirror:+"$mirror"}
  rm -rf "$1"/var/cache/apt/*.bin "$1"/var/cache/apt/archives/*.deb "$1"/usr/share/{doc,locale,man}
}

add_postgres() {
  local arch=amd64 binaries version
  [[ $(uname -m) != aarch64 ]] || arch=arm64v8
  binaries=embedded-postgres-binaries-linux-$arch
  version=$(awk -F '[<>]' '/<postgres.binaries.version>/ { print $3; exit }' pom.xml) # the first one is for Linux
  mvn -q -B dependency:copy -DoutputDirectory="$work/binaries" "-Dartifact=io.zonky.test.postgres:$binaries:$version"
  (cd "$work/binaries" && "$jdk/bin/jar" xf "$binaries"-*.jar)
  mkdir -p "$1/usr/lib/postgresql/18"
  tar -C "$1/usr/lib/postgresql/18" -xJf "$work"/binaries/postgres-*.txz
  chroot "$1" useradd --system --uid 999 --home-dir /var/lib/postgresql --create-home postgres
  install scripts/stand-ins/postgres-entry-point.sh "$1/usr/local/bin/docker-entrypoint.sh"
  install scripts/stand-ins/pg_isready "$1/usr/local/bin/pg_isready"
}

# Version 2 of the AWS CLI from conda-forge, where Amazon's image has it. Debian's is too old to know AWS_ENDPOINT_URL
aws_cli_stand_in() {
  local prefix=/usr/local/aws-cli/v2/current
  micromamba create -q -y -p "$work/aws-cli$prefix" --relocate-prefix "$prefix" -c conda-forge 'awscli>=2.13'
  tar -C "$work/aws-cli" -c . | docker import - "$1"
  rm -rf "$work/aws-cli"
}

# Copies this machine's Go into a directory, with the example's modules, because a container may have no way to get them
add_go() {
  cp -RL "$(go env GOROOT)" "$1/go"
  (cd examples/go-compose && GOMODCACHE=$1/modules go mod download -modcacherw)
}

stand_in() {
  local context
  context=$(mktemp -d "$work/stand-in.XXXXXX")
  [[ $1 != */golang:* ]] || add_go "$context"
  case $1 in
    */maven:*) echo "ENV JAVA_HOME=/opt/java/openjdk PATH=/opt/maven/bin:/opt/java/openjdk/bin:\$PATH" ;;
    */eclipse-temurin:*) echo "ENV JAVA_HOME=/opt/java/openjdk PATH=/opt/java/openjdk/bin:\$PATH" ;;
    */golang:*)
      echo 'COPY . /opt'
      echo "ENV GOMODCACHE=/opt/modules CGO_ENABLED=0 PATH=/opt/go/bin:\$PATH"
      ;;
    */postgres:*)
      echo "ENV PATH=/usr/lib/postgresql/18/bin:\$PATH PGDATA=/var/lib/postgresql/18/docker"
      echo 'VOLUME /var/lib/postgresql'
      echo 'STOPSIGNAL SIGINT'
      echo 'EXPOSE 5432'
      echo 'ENTRYPOINT ["docker-entrypoint.sh"]'
      echo 'CMD ["postgres"]'
      ;;
    *) return 1 ;;
  esac | { echo "FROM $stand_in_base"; cat; } | DOCKER_BUILDKIT=1 docker build --tag "$1" --file - "$context"
}
