# shellcheck shell=bash
# Builds the Go programs in go/, pinned by go.mod and go.sum. Expects $root.

# Prints a Go compiler that is new enough; fetches the pinned one if the machine has none.
need_go() {
    local home digest name=v0.0.1-go$go_version.linux-
    have go && at_least "$go_min" "$(go env GOVERSION | cut -c3-)" && command -v go && return 0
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

# go_build FOLDER PACKAGE OUTPUT [ARCHITECTURE]: the output appears whole or not at all.
go_build() {
    local go
    go=$(need_go) && mkdir -p "${3%/*}" || return 1
    GOOS=linux GOARCH=${4:-$(machine)} CGO_ENABLED=0 GOWORK=off timeout 1800 "$go" build -C "$1" \
        -buildvcs=false -trimpath -ldflags='-s -w -buildid=' -o "$3.$$" "$2" >"$3.log" 2>&1 \
        </dev/null && mv "$3.$$" "$3" && return 0
    tail -n 20 "$3.log" >&2
    return 1
}

# need_go_program FOLDER NAME [ARCHITECTURE]: prints where the program from go/FOLDER is. It is
# built once for each version of its sources.
need_go_program() {
    local arch=${3:-$(machine)} program
    program=$(cache_dir)/$1-$(cat "$root/go/$1"/* | sha256sum | cut -c-12)-$arch/$2
    [ -x "$program" ] || {
        say "building $2 for $arch (Go module proxy; takes up to two minutes)"
        go_build "$root/go/$1" . "$program" "$arch"
    } || die "Cannot build $2. Check that this machine reaches the Go module proxy" \
        "(or set GOPROXY), or install a package of Covey instead."
    echo "$program"
}

# The database, the program that mounts the configuration files, and the VPN core. Each function
# takes an optional architecture.
need_etcd() { need_go_program etcd covey-etcd "${1:-}"; }
need_fs() { need_go_program fs covey-fs "${1:-}"; }
need_xray() { need_go_program xray xray "${1:-}"; }
