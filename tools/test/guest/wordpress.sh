# shellcheck shell=bash
# Builds wordpress.tar and mariadb.tar, the root file systems of two containers, from Debian 12's
# packages. Tests reach no public registry. The scripts in containers/ give them the variables and
# the paths of the images on Docker Hub. Expects the functions of build.

# bootstrap_container NAME PACKAGES HOOK: the hook runs in the new system.
bootstrap_container() {
    nice -n 15 unshare --mount mmdebstrap --quiet --mode=root --variant=essential \
        --include="$2" --dpkgopt=force-unsafe-io \
        --dpkgopt='path-exclude=/usr/share/'{doc,man,locale}'/*' \
        --chrooted-customize-hook="$3" bookworm "$1"
    install -m 755 "${scripts:?}/containers/$1"/* "$1/usr/local/bin"
    tar -C "$1" --exclude='./dev/*' -cf "out/$1.tar" .
}

build_wordpress() {
    need_packages mmdebstrap
    bootstrap_container mariadb mariadb-server 'rm -r /var/lib/mysql/*'
    bootstrap_container wordpress \
        apache2,libapache2-mod-php,php-xml,wordpress,wordpress-theme-twentytwentythree '
        rm -r /var/www/html/* /usr/share/wordpress/wp-config.php
        find -L /usr/share/wordpress -type l -exec rm {} +
        cp -rL /usr/share/wordpress /usr/src/
        chown -R www-data: /usr/src/wordpress /var/www/html'
}
