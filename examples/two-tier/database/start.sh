#!/bin/sh
# Starts PostgreSQL with a login for $DB_PASSWORD. Earlier logins expire an hour later.
set -eu
export PATH="/usr/lib/postgresql/15/bin:$PATH" PGDATA=/data/postgres
as_postgres='setpriv --reuid postgres --regid postgres --clear-groups'
sql() { $as_postgres postgres --single -c exit_on_error=on postgres >/dev/null; }

if [ ! -e /data/initialized ]; then
    rm -rf $PGDATA && mkdir $PGDATA && chown postgres $PGDATA
    $as_postgres initdb --auth scram-sha-256 --auth-local peer --locale C --encoding UTF8
    echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf
    printf '%s\n' 'CREATE ROLE shop' 'CREATE DATABASE shop OWNER shop' | sql
    touch /data/initialized
fi

login=shop_$(printf %s "$DB_PASSWORD" | sha256sum | cut -c1-8)
sql <<SQL
UPDATE pg_authid SET rolvaliduntil = now() + '1 hour' \
    WHERE rolname ~ '^shop_' AND rolvaliduntil IS NULL
DROP ROLE IF EXISTS $login
CREATE ROLE $login LOGIN PASSWORD \$password\$$DB_PASSWORD\$password\$ IN ROLE shop
ALTER ROLE $login SET role = shop
SQL
exec $as_postgres postgres -c listen_addresses='*' -c unix_socket_directories= \
    -c shared_buffers=32MB
