#!/usr/bin/env bash
# The entry point of the stand-in for the official PostgreSQL image. Supports POSTGRES_USER, POSTGRES_PASSWORD and
# POSTGRES_DB, creates the data on the first start, and passes its arguments to the server.
set -euo pipefail

[[ ${1:-} != -* ]] || set -- postgres "$@"
if [[ $(id -u) == 0 ]]; then
  mkdir -p "$PGDATA"
  chown -R postgres: /var/lib/postgresql
  chmod 700 "$PGDATA"
  exec setpriv --reuid=postgres --regid=postgres --clear-groups "$0" "$@"
fi

if [[ ! -s $PGDATA/PG_VERSION ]]; then
  user=${POSTGRES_USER:-postgres}
  database=${POSTGRES_DB:-$user}
  initdb --pgdata="$PGDATA" --username="$user" --pwfile=<(echo "${POSTGRES_PASSWORD:?}") \
    --auth-local=trust --auth-host=scram-sha-256 --encoding=UTF8 --locale=C.UTF-8
  echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
  [[ $database == postgres ]] || echo "CREATE DATABASE \"$database\"" | postgres --single -D "$PGDATA" postgres
  # The official image starts a server for the setup first, so clients may wait for the second occurrence of this line
  echo 'database system is ready to accept connections'
fi
shift
exec postgres -c listen_addresses='*' "$@"
