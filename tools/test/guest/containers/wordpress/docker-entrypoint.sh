#!/bin/sh
# Copies WordPress into an empty /var/www/html, and configures it from the environment.
set -e
if [ ! -e /var/www/html/wp-config.php ]; then
    cp -a /usr/src/wordpress/. /var/www/html
    cat >/var/www/html/wp-config.php <<'END'
<?php
foreach (['HOST', 'USER', 'PASSWORD'] as $name) define("DB_$name", getenv("WORDPRESS_DB_$name"));
define('DB_NAME', 'wordpress');
$table_prefix = 'wp_';
if (($_SERVER['HTTP_X_FORWARDED_PROTO'] ?? '') == 'https') $_SERVER['HTTPS'] = 'on';
defined('ABSPATH') || define('ABSPATH', __DIR__ . '/');
require_once ABSPATH . 'wp-settings.php';
END
fi
rm -f /run/apache2/apache2.pid
# shellcheck source=/dev/null
. /etc/apache2/envvars
mkdir -p "$APACHE_RUN_DIR" "$APACHE_LOCK_DIR"
exec "$@"
