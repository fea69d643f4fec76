# shellcheck shell=bash
# Installs what a new machine lacks, from Debian, conda-forge or PyPI, and adds it to PATH. Sourced by .ci/run.
# The machine must have the languages, because Debian's versions are too old.
: "${scratch:?}" "${user_home:?}"

tools=${XDG_CACHE_HOME:-$user_home/.cache}/polyqueue-ci

apt_install() {
  local sudo=()
  [[ $(id -u) == 0 ]] || sudo=(sudo -n)
  "${sudo[@]}" apt-get update -q
  "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$@"
}

# conda_install <name> <package>...: creates the environment $tools/<name>, unless an earlier run has
conda_install() {
  local prefix=$tools/$1
  command -v micromamba >/dev/null || fail "Install ${*:2}, or install micromamba so that this script can do it."
  if [[ ! -f $prefix/packages || $(< "$prefix/packages") != "${*:2}" ]]; then
    rm -rf "$prefix"
    HOME=$user_home micromamba create -q -y -p "$prefix" -c conda-forge "${@:2}"
    echo "${*:2}" > "$prefix/packages"
  fi
}

# require <name> <oldest version> <command that prints the version...>
require() {
  local found
  found=$("${@:3}" 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)*' | sed -n 1p) || found=0
  printf '%s\n' "$2" "$found" | sort -C -V || fail "Install $1 $2 or later."
}

check_java_and_maven() {
  require Java 25 javac --version
  require Maven 3.10 mvn -B --version
}

# The versions are fixed, because findings differ between versions
install_linters() {
  local linter linters
  mapfile -t linters < <(grep -v '^#' scripts/linters.txt)
  for linter in "${linters[@]}"; do
    if ! "${linter%%=*}" --version 2>/dev/null | grep -wF "${linter##*=}" >/dev/null; then
      conda_install linters "${linters[@]}"
      ln -s "$tools/linters/bin/${linter%%=*}" "$scratch/bin"
    fi
  done
  PATH=$scratch/bin:$PATH
}

configure_go() {
  export GOCACHE=$tools/go-build GOMODCACHE=$tools/go-modules
  export GOENV=${GOENV:-$user_home/.config/go/env} # may name a proxy
}

# Creates a virtual environment, unless an earlier run has, with the same Python and requirements
install_python_packages() {
  local python venv=$tools/venv wanted
  python=python$(< .python-version)
  "$python" -c 'import ensurepip' || fail "Install $python, with its venv module."
  wanted=$("$python" -VV && cat scripts/requirements.txt)
  if [[ ! -x $venv/bin/python3 || ! -f $venv/packages || $(< "$venv/packages") != "$wanted" ]]; then
    "$python" -m venv --clear "$venv"
    HOME=$user_home "$venv/bin/pip" install -q --no-compile -r scripts/requirements.txt
    # The tests write no bytecode. They import little or nothing of these three, which take a minute to compile
    "$venv/bin/python3" -m compileall -qq -j 0 -x '/site-packages/(oci|cfnlint|sympy)/' "$venv/lib" || true
    echo "$wanted" > "$venv/packages"
  fi
  PATH=$venv/bin:$PATH
}

# Everything that the stages need besides Java and Maven. Runs in the clone
install_tools() {
  [[ ! -d $scratch/bin ]] || return 0
  require Node 26 node --version
  require Go "$(awk '$1 == "go" { print $2 }' examples/go-compose/go.mod)" go version
  mkdir "$scratch/bin"
  local program missing=()
  for program in curl jq nginx pgbouncer; do
    PATH=$PATH:/usr/sbin command -v "$program" >/dev/null || missing+=("$program")
  done
  { command -v chromedriver && { command -v chromium || command -v google-chrome; }; } >/dev/null ||
    missing+=(chromium-headless-shell chromium-driver)
  # Debian 12 and Ubuntu 24.04 use this name. Ubuntu 26.04 calls the package webkitgtk-webdriver
  command -v WebKitWebDriver >/dev/null || missing+=(webkit2gtk-driver)
  { command -v xvfb-run && command -v xauth; } >/dev/null || missing+=(xvfb xauth)
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || missing+=(postgresql) # the bundled one has no pg_dump
  [[ -d /usr/share/i18n/locales ]] || missing+=(locales)
  ((${#missing[@]} == 0)) || apt_install "${missing[@]}"

  configure_go
  install_python_packages
  if ! aws --version >/dev/null 2>&1; then
    conda_install awscli awscli
    ln -s "$tools/awscli/bin/aws" "$scratch/bin" # not all of bin, which has another Python
  fi

  install_linters
  if ! gradle --version 2>/dev/null | grep -E '^Gradle (9\.[1-9]|[1-9][0-9])' >/dev/null; then # Java 25 needs 9.1
    conda_install gradle 'gradle>=9'
    ln -s "$tools/gradle/bin/gradle" "$scratch/bin" # not all of bin, which has another Java
  fi

  [[ ! -f $user_home/.npmrc ]] || ln -s "$user_home/.npmrc" "$HOME"
  export npm_config_cache=$user_home/.npm
  (cd clients/node && npm ci --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error)
}
