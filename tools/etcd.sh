# shellcheck shell=bash
# Builds the Go programs in go/etcd and go/fs, pinned by go.mod and go.sum. Expects $root.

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

# need_etcd [ARCHITECTURE]: prints where the program is; builds it once for each version.
need_etcd() {
    local arch=${1:-$(machine)} program
    program=$(cache_dir)/etcd-$(cat "$root"/go/etcd/* | sha256sum | cut -c-12)-$arch/covey-etcd
    [ -x "$program" ] || {
        say "building etcd for $arch (Go module proxy; takes two minutes)"
        go_build "$root/go/etcd" . "$program" "$arch"
    } || die "Cannot build etcd, which masters need. Check that this machine" \
        "reaches the Go module proxy (or set GOPROXY), or install a package of Covey instead."
    echo "$program"
}

# need_fs [ARCHITECTURE]: the same for the program that mounts the configuration files.
need_fs() {
    local arch=${1:-$(machine)} program
    program=$(cache_dir)/fs-$(cat "$root"/go/fs/* | sha256sum | cut -c-12)-$arch/covey-fs
    [ -x "$program" ] || {
        say "building covey-fs for $arch (Go module proxy)"
        go_build "$root/go/fs" . "$program" "$arch"
    } || die "Cannot build covey-fs. Check that this machine reaches the" \
        "Go module proxy (or set GOPROXY), or install a package of Covey instead."
    echo "$program"
}
