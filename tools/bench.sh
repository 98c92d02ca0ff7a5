# shellcheck shell=bash
# Measures, beside the peers where they are on the machine. Expects $root and the functions of
# build.sh.

# What figures are compared with, and what asks for them.
bench_packages=(wrk haproxy)

# build_plain_etcd FOLDER: stock etcd of the version that Covey runs, with etcdctl and benchmark.
build_plain_etcd() {
    local module=$1/source
    say "building etcd and its benchmark to compare with (Go module proxy; takes minutes)"
    mkdir -p "$module" && cp "$root"/go/etcd/go.* "$module" || return 1
    echo "require go.etcd.io/etcd/v3 $etcd_benchmark_version" >>"$module/go.mod"
    local -x GOFLAGS=-mod=mod JAVA_HOME=$jdk
    go_build "$module" go.etcd.io/etcd/server/v3 "$1/etcd" &&
        go_build "$module" go.etcd.io/etcd/etcdctl/v3 "$1/etcdctl" &&
        go_build "$module" go.etcd.io/etcd/v3/tools/benchmark "$1/benchmark"
}

# dev_bench [NAME...] [--quick] [-o json]
dev_bench() {
    local classes=$root/e2e/target/test-classes peer xray
    apt_install "${bench_packages[@]}"
    # Without a name, all benchmarks run.
    if [[ " $* " =~ \ (migration|volumes[/a-z]*|protection|containers|logs|applications[/a-z]*)\  ||
        ${1:--} == -* ]]; then
        install_test_packages && classes=Migration export_guest_images
        COVEY_S3_SERVER=$(find_s3_server) && export COVEY_S3_SERVER
    fi
    if [[ " $* " == *" scale"* || ${1:--} == -* ]]; then
        install_test_packages && COVEY_SING_BOX=$(find_sing_box) && export COVEY_SING_BOX
    fi
    ensure_built && ensure_extras
    peer=$(cache_dir)/plain-etcd-$("$app/bin/covey-etcd" version)
    if [[ " $* " =~ \ (start|store|failover|files)\  || ${1:--} == -* ]]; then
        [ -x "$peer/benchmark" ] || build_plain_etcd "$peer"
    fi
    xray=$(cache_dir)/plain-xray-$xray_version/xray
    if [[ " $* " == *" vpn "* || ${1:--} == -* ]] && [ ! -x "$xray" ]; then
        JAVA_HOME=$jdk go_build "$root/go/xray" github.com/xtls/xray-core/main "$xray" \
            '' -mod=readonly
    fi
    # Benchmarks use the tests' fixtures and are built with them, so every test run compiles them.
    need_java && run_maven -q "${build_for_tests[@]}" >&2 || return 1
    mkdir -p "$root/build/bench/data"
    COVEY_XRAY=$(readlink -f "$app/bin/xray") "$jdk/bin/java" -XX:+UseSerialGC -Xmx512m \
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        -Djava.io.tmpdir="$root/build/bench/data" -Dcovey.app="$app" -Dcovey.root="$root" \
        -Dcovey.bench.etcd="$peer" -Dcovey.bench.xray="$xray" \
        -Dcovey.bench.classes="$classes" \
        -cp "$classes:$app/lib/*:$(cat "$root/e2e/target/test.classpath")" \
        dev.covey.e2e.bench.BenchMain "$@"
}
