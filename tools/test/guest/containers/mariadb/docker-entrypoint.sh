#!/bin/sh
# Creates the database and its user in an empty /var/lib/mysql.
set -e
install -d -o mysql /run/mysqld
set -- "$@" --user=mysql --bind-address=0.0.0.0 --skip-name-resolve
if [ ! -d /var/lib/mysql/mysql ]; then
    mariadb-install-db --user=mysql --skip-test-db
    install -o mysql -m 600 /dev/stdin /run/mysqld/init.sql <<END
CREATE DATABASE $MARIADB_DATABASE;
GRANT ALL ON $MARIADB_DATABASE.* TO '$MARIADB_USER'@'%' IDENTIFIED BY '$MARIADB_PASSWORD';
END
    set -- "$@" --init-file=/run/mysqld/init.sql
fi
exec "$@"
