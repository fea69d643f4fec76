#!/usr/bin/env bash
# Runs the static checks for everything except Java:
#   Prettier               JavaScript, TypeScript, CSS and HTML
#   TypeScript             the console and the Node client's source
#   ESLint                 the console, our Swagger UI extensions, and the Node client with its tests
#   Ruff                   Python
#   mypy                   the Python client's source
#   ShellCheck             shell scripts
#
#   scripts/lint.sh [--fix] [server URL]
#
# --fix formats the code and applies Ruff's safe fixes first. The console's response types are generated from the
# documents in openapi/. While you are changing a controller, pass a running server's URL to use its documents instead.
# Needs Node 26, the programs in scripts/linters.txt, and mypy, pytest and Ruff from scripts/requirements.txt.
set -euo pipefail
cd "$(dirname "$0")/.."
tools=$PWD/scripts/console

fail() {
  echo "$1" >&2
  exit 1
}

fix=false server=
for argument; do
  case $argument in
    --fix) fix=true ;;
    http://* | https://*) server=${argument%/} ;;
    *) fail 'Usage: scripts/lint.sh [--fix] [server URL]' ;;
  esac
done

command -v npm > /dev/null || fail 'Cannot find npm. Install Node 26 or later.'
python3 -c 'import mypy, pytest, ruff' 2> /dev/null ||
  fail 'Cannot find mypy, pytest or Ruff. Activate a virtual environment, and run: pip install -r scripts/requirements.txt'
while IFS='=' read -r program _ version; do
  command -v "$program" > /dev/null || fail "Cannot find $program. Install version $version, for example with:
  micromamba create -n polyqueue-lint -c conda-forge --file scripts/linters.txt && micromamba activate polyqueue-lint"
  "$program" --version | grep -wF "$version" > /dev/null ||
    echo "Warning: CI uses $program $version. Your version is different, so its findings may differ." >&2
done < <(grep -v '^#' scripts/linters.txt)

if ! cmp -s "$tools/package-lock.json" "$tools/node_modules/installed.json"; then
  (cd "$tools" && npm ci --no-audit --no-fund --loglevel=error)
  cp "$tools/package-lock.json" "$tools/node_modules/installed.json"
fi
PATH=$tools/node_modules/.bin:$PATH

run_prettier() {
  prettier --log-level warn "$@" '**/*.{js,cjs,mjs,ts,css,html}'
}

check_console_types() {
  local document source
  for document in console test-tools; do
    source=openapi/$document.yaml
    [[ -z $server ]] || source=$server/v3/api-docs/$document
    openapi-typescript "$source" --output "target/console-types/$document.d.ts" > /dev/null || return
  done
  tsc --project "$tools"
}

lint_pages() {
  (cd src/main/resources && eslint --config "$tools/eslint.config.js" --max-warnings 0 static/console swagger-ui)
}

lint_node_client() {
  (cd clients/node && eslint --config "$tools/node-client/eslint.config.js" --max-warnings 0 .)
}

# Prints the files that end in .sh or start with a shell's shebang, including new ones that Git does not ignore
shell_scripts() {
  local file start shebang='^#!.*[/ ](ba)?sh( |$)'
  git ls-files -z --cached --others --exclude-standard | while IFS= read -rd '' file; do
    [[ -f $file ]] || continue
    IFS= read -rn 100 start < "$file" || true
    if [[ $file == *.sh || $start =~ $shebang ]]; then
      printf '%s\0' "$file"
    fi
  done
}

lint_shell_scripts() {
  shell_scripts | xargs -0 shellcheck --external-sources
}

# check <name> <command...>: keeps going after a failure, so that one run shows all findings
failed=
check() {
  if "${@:2}"; then
    echo "ok  $1"
  else
    echo "FAILED  $1" >&2
    failed+="${failed:+, }$1"
  fi
}

if $fix; then # whatever these cannot fix, the checks report
  run_prettier --write || true
  ruff check --quiet --fix-only || true
  ruff format --quiet || true
fi

check Prettier run_prettier --check
check 'TypeScript (console)' check_console_types
check 'TypeScript (Node client)' node "$tools/node-client/check-types.js"
check 'ESLint (console)' lint_pages
check 'ESLint (Node client)' lint_node_client
check 'Ruff check' ruff check --quiet
check 'Ruff format' ruff format --quiet --check
check mypy python3 -m mypy --config-file scripts/mypy.toml --no-error-summary
check ShellCheck lint_shell_scripts
[[ -z $failed ]] || fail "These checks failed: $failed. To fix formatting, run scripts/lint.sh --fix."
