package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.LabHost;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Makes the images of {@code examples/two-tier} without a registry, from the Debian packages that its Containerfiles
 * install and that this machine has.
 */
public final class TwoTierImages {

    /**
     * Starts /root/image, and defines {@code add}, which copies files and the libraries that they need. The shell is
     * Debian's, because that of BusyBox runs its own {@code setpriv}. Each container is a full copy of its image here,
     * so large parts that nothing uses are left out.
     */
    private static final String BASE = """
            set -e; rm -rf /root/image; mkdir -p /root/image/{usr/{bin,lib,lib64},etc,tmp,app}; cd /root/image
            chmod 1777 tmp; for each in bin lib lib64; do ln -s usr/$each $each; done
            cp "$(command -v busybox)" usr/bin/
            cp /usr/bin/dash usr/bin/sh
            for each in rm mkdir chown touch sha256sum cut cat; do ln -s busybox usr/bin/$each; done
            grep -E '^(root|postgres):' /etc/passwd >etc/passwd; grep -E '^(root|postgres):' /etc/group >etc/group
            add() {
                tar -C / -chf - --exclude={LC_MESSAGES,contrib,test,distutils,lib2to3,pydoc_data} \\
                    --exclude={'config-3*','_dbm*','_sqlite3*','_test*','_codecs_*','cp[0-9]*'} "$@" 2>/dev/null |
                    tar -xf - || true
                # The image has no ld.so.cache, so it needs Debian's own libraries, at their usual place.
                LD_LIBRARY_PATH=/lib/$(uname -m)-linux-gnu \\
                    find . -type f \\( -name '*.so' -o -path '*bin/*' \\) -exec ldd {} + 2>/dev/null |
                    grep -o '\\s/[^ :]*' | sort -u | while read -r each; do install -D "$each" ".$each"; done
            }
            """;

    private static final String DATABASE = """
            add /usr/bin/setpriv /usr/share/postgresql/15 /usr/share/zoneinfo/{UTC,GMT} \\
                /usr/lib/postgresql/15/{bin/{postgres,initdb},lib/{plpgsql,dict_snowball}.so}
            cp "$example"/database/start.sh app/ && tar -cf /root/shop-db.tar .
            """;

    private static final String SHOP = """
            add /usr/bin/{python3,gunicorn} /usr/lib/python3.11 /usr/share/zoneinfo/{UTC,tzdata.zi,*.tab} \\
                /usr/lib/python3/dist-packages/{django,asgiref,sqlparse,pytz,psycopg2,gunicorn*,pkg_resources}
            cp -r "$example"/shop/. app/ && tar -cf /root/shop-1.tar .
            echo '    referrer = models.TextField(null=True)' >>app/shop/models.py
            chroot . python3 /app/manage.py makemigrations shop && tar -cf /root/shop-2.tar .
            """;

    private TwoTierImages() {}

    /** Writes /root/postgres.tar: the example's database with its client, which needs no password. */
    public static void postgres(LabHost host, Path example) {
        String client = """
                sed -i 's/--auth scram-sha-256/--auth trust/; s/^set -eu/&; DB_PASSWORD=unused/' app/start.sh
                add /usr/lib/postgresql/15/bin/psql && tar -cf /root/postgres.tar .
                """;
        host.run(Duration.ofMinutes(3), "example='%s'\n".formatted(example) + BASE + DATABASE + client);
    }

    /** Fills a directory with PostgreSQL, psql, pgbench and pg_amcheck. */
    public static void postgresWithTools(LabHost host, String directory) {
        host.run(Duration.ofMinutes(3), BASE.replace("/root/image", directory) + """
                add /usr/bin/setpriv /usr/share/postgresql/15 /usr/share/zoneinfo/{UTC,GMT} \\
                    /usr/lib/postgresql/15/bin/{postgres,initdb,psql,pgbench,pg_amcheck} \\
                    /usr/lib/postgresql/15/lib/{plpgsql,dict_snowball,amcheck}.so
                for each in sleep grep tail sync; do ln -s busybox usr/bin/$each; done
                """);
    }

    /** Fills a directory with Python, Flask, Gunicorn and a driver for PostgreSQL. */
    public static void flask(LabHost host, String directory) {
        host.run(Duration.ofMinutes(3), BASE.replace("/root/image", directory) + """
                add /usr/bin/{python3,gunicorn} /usr/lib/python3.11 \\
                    /usr/lib/python3/dist-packages/{flask,werkzeug,jinja2,markupsafe,itsdangerous,click} \\
                    /usr/lib/python3/dist-packages/{psycopg2,gunicorn*,pkg_resources}
                """);
    }

    /** Writes /root/nginx.tar on a host that has nginx, with Debian's configuration. */
    public static void nginx(LabHost host) {
        host.run(Duration.ofMinutes(3), BASE + """
                add /usr/sbin/nginx /etc/nginx /var/www/html
                grep ^www-data: /etc/passwd >>etc/passwd; grep ^www-data: /etc/group >>etc/group
                mkdir -p run var/log/nginx var/lib/nginx && tar -cf /root/nginx.tar .
                """);
    }

    /** Writes {@code shop-db.tar}, {@code shop-1.tar} and {@code shop-2.tar}, which adds a column, into /root. */
    public static void make(LabHost host, Path example) {
        String start = "example='%s'\n".formatted(example) + BASE;
        host.run(Duration.ofMinutes(3), start + DATABASE);
        host.run(Duration.ofMinutes(3), start + SHOP);
    }
}
