# shellcheck shell=bash
# Installs the programs that tests drive. Expects $classes, the tests that are to run, and the
# functions of lib.sh and go.sh.

# What tests use of a machine; they skip, with a reason, what is not there.
test_packages=(nftables iproute2 openssh-server openssh-client openssl curl procps iputils-ping
    wireguard-tools wireguard-go fuse3 shellcheck faketime bind9 systemd gpg gpg-agent gpgv
    vim-tiny nano rsync git inotify-tools python3-jsonschema yq socat ufw fail2ban
    haproxy keepalived podman runc iptables netavark conntrack busybox-static docker-registry
    qemu-system-x86 qemu-utils ovmf genisoimage dnsmasq-base xfsprogs btrfs-progs restic
    grub-common python3-venv prometheus gcc libc6-dev bzip2 xz-utils zstd
    postgresql-15 python3-django python3-psycopg2 gunicorn catatonit ngtcp2-client ngtcp2-server
    docker-compose aardvark-dns python3-flask)

# What builds the guest images, and what cloud-init needs on a test host.
image_packages=(apt-utils attr binutils cpio dosfstools e2fsprogs fdisk kmod mmdebstrap mtools
    syslinux xz-utils)
cloud_init_packages=(jq
    python3-{configobj,jinja2,jsonpatch,netifaces,oauthlib,requests,serial,yaml})

# Asks once for all packages, because the later steps run in the background.
install_test_packages() {
    local packages=("${test_packages[@]}" "${image_packages[@]}") browser=chromium-headless-shell
    is_root || say "Tests that need root are skipped."
    have dpkg-query || { say "not Debian or Ubuntu: tests use what is installed" && return 0; }
    # Large, and only needed to see that instances run with it as they do with Podman.
    [[ ! $classes =~ \.(Docker|DockerEngine|FirewallServices)Test || -n ${suite:-} ]] ||
        have dockerd || packages+=(docker.io)
    [[ $classes != *.PastedLineTest* ]] || packages+=("${cloud_init_packages[@]}")
    # The headless shell needs half the processor time, but not every distribution has it.
    grep -qsx ID=debian /etc/os-release || browser=chromium
    # It would take the place of another mail server, which somebody may need.
    [ -e /usr/sbin/sendmail ] || packages+=(opensmtpd)
    apt_install "${packages[@]}" $browser && return 0
    [ "${CI:-}" != true ] || ! is_root || die "CI needs all of these packages."
    export COVEY_INSTALL=no
    say "Tests that need one of these packages are skipped."
}

# The tests' helpers carry little traffic, and compile faster without inlining. The standard library
# keeps its settings, and comes from Go's build cache.
unoptimized=('-gcflags=all=-l -dwarf=false' -gcflags=std=-dwarf=false)

# go_program NAME VERSION PACKAGE [TAGS]: a program that tests use, built once.
go_program() {
    local go home
    home=$(cache_dir)/$1-$2${4:+-${4//,/-}}
    [ -x "$home/$1" ] || {
        go=$(need_go) || return 1
        say "getting $1 $2 (Go module proxy)"
        GOBIN=$home with_go_settings timeout --foreground 1800 "$go" install "${unoptimized[@]}" \
            -ldflags='-s -w -buildid=' -tags "${4:-}" "$3@$2" >/dev/null 2>&1 </dev/null
    }
    [ -x "$home/$1" ] && echo "$home/$1"
}

# A client that shares no code with the core: what it can use, users' apps can.
find_sing_box() {
    go_program sing-box "$sing_box_version" github.com/sagernet/sing-box/cmd/sing-box \
        "$sing_box_tags"
}

# A third client. 'go install' refuses its go.mod, which replaces a module, so it is built in place.
find_mihomo() {
    local go program source module=github.com/metacubex/mihomo@$mihomo_version
    program=$(cache_dir)/mihomo-$mihomo_version/mihomo
    [ -x "$program" ] || {
        go=$(need_go) || return 1
        say "getting mihomo $mihomo_version (Go module proxy; builds for two minutes)"
        "$go" mod download "$module" && source=$("$go" list -m -f '{{.Dir}}' "$module") &&
            go_build "$source" . "$program" '' "${unoptimized[@]}"
    }
    [ -x "$program" ] && echo "$program"
}

# A server for the client that stores backups in buckets.
find_s3_server() {
    go_program gofakes3 "$gofakes3_version" github.com/johannesboyne/gofakes3/cmd/gofakes3
}

# An ACME service. Clients that know it trust the certificate that lies beside its source.
find_pebble() {
    local program source=github.com/letsencrypt/pebble/v2
    program=$(go_program pebble "$pebble_version" "$source/cmd/pebble") || return
    [ -d "${program%/*}/certs" ] ||
        cp -r "$("$(need_go)" env GOMODCACHE)/$source@$pebble_version/test/certs/localhost" \
            "${program%/*}/certs"
    echo "$program"
}

# need_test_program FOLDER: the program in tools/test/FOLDER. Its go.sum pins its libraries.
need_test_program() {
    local program source=$root/tools/test/$1
    program=$(cache_dir)/$1-$(cat "$source"/* | sha256sum | cut -c-12)/covey-$1
    [ -x "$program" ] || {
        say "building tools/test/$1 (Go module proxy)"
        go_build "$source" . "$program" '' "${@:2}"
    } || die "Cannot build tools/test/$1. Check that this machine reaches the" \
        "Go module proxy, or set GOPROXY."
    echo "$program"
}

# Builds the helpers that are not in the cache, and tells the tests where all of them are.
export_go_programs() {
    COVEY_SING_BOX=$(find_sing_box)
    COVEY_S3_SERVER=$(find_s3_server) COVEY_PEBBLE=$(find_pebble) COVEY_MIHOMO=$(find_mihomo)
    COVEY_LINEARIZABILITY=$(need_test_program linearizability) || exit 1
    COVEY_COMPOSE_REFERENCE=$(need_test_program compose-reference "${unoptimized[@]}") || exit 1
    export COVEY_SING_BOX COVEY_MIHOMO COVEY_S3_SERVER COVEY_PEBBLE COVEY_LINEARIZABILITY
    export COVEY_COMPOSE_REFERENCE
}

# Installs the generator of API clients if a chosen test needs it, and tells the test where it is.
export_client_generator() {
    local home pins=tools/test/generated-client/requirements.txt
    [[ $classes == *.GeneratedClientTest* ]] || return 0
    home=$(cache_dir)/openapi-python-client-$(sha256sum <"$pins" | cut -c1-12)
    if [ ! -e "$home/installed" ]; then
        say "getting openapi-python-client (PyPI)"
        if ! { python3 -m venv --clear "$home" && timeout 900 "$home/bin/pip" install -q \
            --no-deps --no-compile --only-binary=:all: -r "$pins" </dev/null; }; then
            rm -rf "$home"
            say "GeneratedClientTest is skipped: it needs PyPI, and Python 3.11 or later with venv."
            return 0
        fi
        touch "$home/installed"
    fi
    export COVEY_OPENAPI_PYTHON=$home/bin/python
}

# Tells the test that needs it where cloud-init's package is. Only the test's host installs it: here
# it would configure this machine at its next boot.
export_cloud_init() {
    local home
    [[ $classes == *.PastedLineTest* ]] && is_root && have apt-get || return 0
    home=$(cache_dir)/cloud-init
    if [ ! -e "$home/cloud-init.deb" ]; then
        say "getting cloud-init (apt), without installing it"
        mkdir -p "$home" && (cd "$home" && apt-get download -qq cloud-init 2>/dev/null &&
            mv cloud-init_*.deb cloud-init.deb) || return 0
    fi
    export COVEY_CLOUD_INIT=$home/cloud-init.deb
}

# Builds the images that the chosen tests boot, and tells the tests where they are.
export_guest_images() {
    local images=()
    ! grep -qE '(TotalLoss|ChaosTest|HealthTest|Guest|VirtualMachine|Migration|Qemu)[^. ]*$' \
        <<<"$classes" || images+=(tiny)
    ! grep -qE '\.(DebianGuest|GuestImport)Test$' <<<"$classes" || images+=(debian)
    ! grep -qE '\.(SharedHost|DebianPackage|Debian13|ImperfectServers)Test$' <<<"$classes" ||
        images+=(debian13)
    ! grep -qwFf <(debian13_classes) <<<"$classes" || images+=(debian13)
    [[ $classes != *.Debian13Test* ]] || images+=(debian13-vm)
    [[ $classes != *.WordPressTest* ]] || images+=(wordpress)
    [ ${#images[@]} != 0 ] || return 0
    if ! { is_root && grep -qsx ID=debian /etc/os-release && [ "$(machine)" = amd64 ]; }; then
        say "Tests that need a guest or Debian 13 are skipped: they need root on Debian for amd64."
        return 0
    fi
    COVEY_GUEST_IMAGES=$(tools/test/guest/build "${images[@]}") ||
        die "tools/test/guest/build failed to build the guest images."
    export COVEY_GUEST_IMAGES
}
