# shellcheck shell=bash
# Builds the Go programs in go/, pinned by go.mod and go.sum. Expects $root.

# Prints a Go compiler that is new enough; fetches the pinned one if the machine has none.
need_go() {
    local home digest found name=v0.0.1-go$go_version.linux-
    # A status above 128 means a signal, such as Ctrl-C. That is no reason for a download.
    found=$(go env GOVERSION 2>/dev/null) || [ $? -le 128 ] || return 1
    at_least "$go_min" "${found#go}" && command -v go && return 0
    home=$(cache_dir)/go-$go_version name+=$(machine) digest=go_sha256_$(machine)
    [ -x "$home/bin/go" ] || {
        say "getting Go $go_version (Go module proxy, about 70 MB)"
        fetch "${COVEY_GO_URL:-https://proxy.golang.org/golang.org/toolchain/@v/$name.zip}" \
            "${!digest:-}" "$home.part/go.zip" &&
            (cd "$home.part" && "$JAVA_HOME/bin/jar" xf go.zip &&
                chmod -R +x golang.org/*/{bin,pkg/tool} && mv golang.org/* "$home")
        rm -rf "$home.part"
    }
    [ -x "$home/bin/go" ] && echo "$home/bin/go"
}

# with_go_settings COMMAND...: all Go commands get the same settings, and so share Go's build cache.
# The programs are stripped, so the compiler need not write debug data. It collects its garbage less
# often. Decision 113 has the figures.
with_go_settings() {
    GOFLAGS="-buildvcs=false -trimpath -gcflags=all=-dwarf=false ${GOFLAGS:-}" GOWORK=off \
        CGO_ENABLED=0 GOGC=400 GOMEMLIMIT=700MiB "$@"
}

# vendor_xray: puts the VPN core's libraries into go/xray/vendor, with hooks.patch applied. The core
# does not compile without that, so no build can lack the hooks (decision 115).
vendor_xray() (
    cd "$root/go/xray" && exec 9<. && flock 9 || exit 1
    version=$({ cat go.mod go.sum hooks.patch && grep -ho '"[a-z.]*\.[a-z]*/[^ ]*"$' ./*.go |
        sort -u; } | sha256sum)
    [ "$(cat vendor/.version 2>/dev/null)" != "$version" ] || exit 0
    go=$(need_go) || exit 1
    output=$(with_go_settings "$go" mod vendor 2>&1 && cd vendor &&
        if have patch; then patch -p1 -F0; else GIT_DIR=none git apply; fi <../hooks.patch 2>&1) ||
        { tail -n 20 <<<"$output" >&2 && exit 1; }
    echo "$version" >vendor/.version
)

# go_build FOLDER PACKAGE OUTPUT [ARCHITECTURE [FLAG...]]: the output appears whole or not at all.
go_build() {
    local go
    go=$(need_go) && mkdir -p "${3%/*}" || return 1
    GOOS=linux GOARCH=${4:-$(machine)} with_go_settings timeout --foreground 1800 nice "$go" build \
        -C "$1" "${@:5}" -ldflags='-s -w -buildid=' -o "$3.$$" "$2" >"$3.log" 2>&1 </dev/null &&
        mv "$3.$$" "$3" && return 0
    tail -n 20 "$3.log" >&2
    return 1
}

# need_go_program FOLDER NAME [ARCHITECTURE]: prints where the program from go/FOLDER is. It is
# built once for each version of its sources, which do not include its tests.
need_go_program() {
    local arch=${3:-$(machine)} program version
    version=$(printf '%s\0' "$root/go/$1"/* | grep -zEv '(_test\.go|/vendor|/testdata)$' |
        xargs -0 cat | sha256sum)
    program=$(cache_dir)/$1-${version:0:12}-$arch/$2
    [ -x "$program" ] || {
        say "  compiling $2 for $arch (Go module proxy)"
        { [ "$1" != xray ] || vendor_xray; } && go_build "$root/go/$1" . "$program" "$arch"
    } || die "Cannot build $2: see above. If a download failed, check that this machine reaches" \
        "the Go module proxy, or set GOPROXY."
    echo "$program"
}

# The database, the program that mounts the configuration files, and the VPN core. Each function
# takes an optional architecture.
need_etcd() { need_go_program etcd covey-etcd "${1:-}"; }
need_fs() { need_go_program fs covey-fs "${1:-}"; }
need_xray() { need_go_program xray xray "${1:-}"; }
