#!/bin/sh
# Succeeds once the server answers a query.
exec mariadb -e 'SELECT 1'
