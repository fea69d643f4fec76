#!/bin/bash
# Usage: cluster.sh PERCENT PORT [WORKER_PORT...]
# Starts PostgreSQL, with Citus if there are workers, and limits each node to a percentage of one core. Prints the JDBC
# URL, and removes everything when standard input closes. The benchmark runs this for --workers; see README.md.
set -euo pipefail
PG_BIN=${PG_BIN:-$(pg_config --bindir)}
[ "$EUID" = 0 ] || exec sudo env PG_BIN="$PG_BIN" "$0" "$@"

period_us=100000 # the kernel's default
quota_us=$(($1 * period_us / 100))
coordinator=$2
workers=("${@:3}")
ports=("${@:2}")

if [ -f /sys/fs/cgroup/cgroup.controllers ]; then # cgroups v2
  echo +cpu > /sys/fs/cgroup/cgroup.subtree_control
  cgroup=/sys/fs/cgroup/polyqueue-bench limit_file=cpu.max
else
  cgroup=/sys/fs/cgroup/cpu/polyqueue-bench limit_file=cpu.cfs_quota_us
fi

pg() {
  runuser -u postgres -- "$PG_BIN/$1" "${@:2}" < /dev/null > /dev/null
}

sql() {
  pg psql --no-psqlrc --host 127.0.0.1 --port "$1" --command "$2"
}

clean_up() {
  set +e
  for port in "${ports[@]}"; do
    [ -f "$port/postmaster.pid" ] && pg pg_ctl stop --pgdata "$port" --mode immediate
  done
  rm -rf "$directory"
  for port in "${ports[@]}"; do
    [ -d "$cgroup-$port" ] || continue
    # pg_ctl returns just before the last process exits
    xargs -r -I PID timeout 30 tail --pid PID -f /dev/null < "$cgroup-$port/cgroup.procs"
    rmdir "$cgroup-$port"
  done
}

directory=$(mktemp -d /var/tmp/polyqueue-bench.XXXXXX) # /tmp may be in memory
cd "$directory"
trap clean_up EXIT
chown postgres .

# The settings that docs/operations recommends
pg initdb --no-sync --auth trust --encoding UTF8 --locale C.UTF-8 template
cat >> template/postgresql.conf << END
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
max_connections = 200
max_wal_size = 4GB
checkpoint_timeout = 15min
autovacuum_naptime = 5s
shared_buffers = 192MB
random_page_cost = 1.1
END
((${#workers[@]} == 0)) || cat >> template/postgresql.conf << END
shared_preload_libraries = citus
wal_level = logical
citus.recover_2pc_interval = 5s
citus.shard_count = $((4 * ${#workers[@]}))
citus.node_conninfo = 'sslmode=disable' # or Citus turns on TLS, which plain PostgreSQL runs without
END

for port in "${ports[@]}"; do
  cp -a template "$port"
  mkdir "$cgroup-$port"
  (
    echo "$BASHPID" > "$cgroup-$port/cgroup.procs"
    pg pg_ctl start --pgdata "$port" --options "-p $port" --log "$port.log" || { cat "$port.log" >&2; exit 1; }
  )
done

if ((${#workers[@]} > 0)); then
  sql "$coordinator" 'CREATE EXTENSION citus'
  sql "$coordinator" "SELECT citus_set_coordinator_host('127.0.0.1', $coordinator)"
  for port in "${workers[@]}"; do
    sql "$port" 'CREATE EXTENSION citus'
    sql "$coordinator" "SELECT citus_add_node('127.0.0.1', $port)"
  done
fi

for port in "${ports[@]}"; do
  echo "$quota_us" > "$cgroup-$port/$limit_file"
done
echo "jdbc:postgresql://127.0.0.1:$coordinator/postgres?user=postgres"
cat > /dev/null
