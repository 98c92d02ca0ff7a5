# shellcheck shell=bash
# Measures, beside the peers where they are on the machine. Expects $root and the functions of
# build.sh.

# What figures are compared with, and what asks for them.
bench_packages=(etcd-server etcd-client wrk)

# dev_bench [NAME...] [--quick|--long] [-o json]
dev_bench() {
    local classes=$root/build/bench/classes package missing=() junit
    for package in "${bench_packages[@]}"; do
        have dpkg-query && ! has_package "$package" && missing+=("$package")
    done
    if [ ${#missing[@]} != 0 ] && is_root; then
        say "installing what figures are compared with: ${missing[*]}"
        apt_install "${missing[@]}" || say "Expected apt-get to install them, but it failed."
    fi
    ensure_built
    # The code that measures lies beside tests, whose fixtures it uses: test hosts say by JUnit what
    # they miss.
    junit=$(find ~/.m2/repository/org/{junit,opentest4j,apiguardian} -name '*.jar' | tr '\n' ':')
    rm -rf "$classes" && mkdir -p "$classes" "$root/build/bench/data"
    "$jdk/bin/javac" -nowarn -proc:none -d "$classes" -cp "$app/lib/*:$junit" \
        -sourcepath "$root/raft/src/test/java:$root/dist/src/test/java" \
        "$root"/dist/src/test/java/dev/covey/bench/*.java || return 1
    cp -r "$root/dist/src/test/resources/." "$classes"
    COVEY_XRAY=$(readlink -f "$app/bin/xray") "$jdk/bin/java" -XX:+UseSerialGC -Xmx512m \
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        -Djava.io.tmpdir="$root/build/bench/data" -Dcovey.app="$app" -Dcovey.root="$root" \
        -Dcovey.bench.classes="$classes" -cp "$classes:$app/lib/*:$junit" dev.covey.bench.Bench "$@"
}
