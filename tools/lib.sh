# shellcheck shell=bash
# What every script here needs: saying, finding, fetching and checking. Sourced, never run.

say() { printf 'covey: %s\n' "$*" >&2; }

die() {
    say "$*"
    exit 1
}

have() { command -v "$1" >/dev/null 2>&1; }

is_root() { [ "$(id -u)" = 0 ]; }

# The machine's architecture as Debian spells it.
machine() {
    case "$(uname -m)" in
        x86_64) echo amd64 ;;
        aarch64 | arm64) echo arm64 ;;
        *) uname -m ;;
    esac
}

# Where fetched tools stay between builds and checkouts.
cache_dir() {
    local home="${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}"
    echo "${COVEY_CACHE:-${home:-$root/build}/covey}"
}

# at_least MIN VERSION: compares dotted numbers; only as many parts as MIN has.
at_least() {
    local IFS=. i
    local -a wanted found
    read -r -a wanted <<<"$1"
    read -r -a found <<<"${2//[^0-9.]/.}"
    for i in "${!wanted[@]}"; do
        [ "${found[i]:-0}" -gt "${wanted[i]}" ] && return 0
        [ "${found[i]:-0}" -lt "${wanted[i]}" ] && return 1
    done
    return 0
}

# download URL FILE: bounded in time; leaves no half file behind.
download() {
    mkdir -p "$(dirname "$2")"
    # A base system has neither; what it trusts may be missing as well.
    have curl || have wget || apt_install curl ca-certificates
    if have curl; then
        curl -fsSL --connect-timeout 15 --max-time 900 --retry 2 -o "$2.part" "$1"
    elif have wget; then
        wget -q --timeout=30 --tries=3 -O "$2.part" "$1"
    else
        say "Cannot download $1: neither curl nor wget is installed. Install curl."
        return 1
    fi && mv "$2.part" "$2" || {
        rm -f "$2.part"
        return 1
    }
}

# fetch URL DIGEST FILE: downloads and keeps the file only if its SHA-256 or SHA-512 is DIGEST.
fetch() {
    local url=$1 digest=$2 file=$3 bits=256 found
    [ ${#digest} = 128 ] && bits=512
    download "$url" "$file" || return 1
    found=$("sha${bits}sum" "$file" | cut -d' ' -f1)
    [ "$found" = "$digest" ] && return 0
    rm -f "$file"
    say "The SHA-$bits of $url is $found, not $digest. Nothing was installed."
    return 1
}

# unpack ARCHIVE DIR: puts the content of the archive's only top folder at DIR, all or nothing.
unpack() {
    rm -rf "$2.part"
    mkdir -p "$2.part"
    tar -xzf "$1" -C "$2.part" --strip-components=1 && rm -rf "$2" && mv "$2.part" "$2"
    local result=$?
    rm -rf "$2.part" "$1"
    return $result
}

has_package() {
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]
}

# The version that apt would install, or nothing.
apt_candidate() {
    have apt-cache || return 0
    apt-cache policy "$1" 2>/dev/null | awk '$1 == "Candidate:" && $2 != "(none)" { print $2 }'
}

# apt_install PACKAGE...: installs those that are missing, and neither starts nor enables their
# services. It names them first, and asks on a terminal. COVEY_INSTALL=yes or no is the answer.
apt_install() {
    local package missing=() answer=${COVEY_INSTALL:-}
    for package; do
        has_package "$package" || missing+=("$package")
    done
    [ ${#missing[@]} != 0 ] || return 0
    say "These system packages are missing: ${missing[*]}"
    is_root && have apt-get || return 1
    if [ -z "$answer" ] && [ -t 0 ]; then
        read -r -p "Install them and their dependencies? No service is enabled. [y/N] " answer
        answer=${answer:-no}
    fi
    [[ ${answer:-yes} == [Yy]* ]] || return 1
    say "installing them with apt-get"
    without_services '' apt_get_install "${missing[@]}"
}

apt_get_install() {
    local output install=(apt-get install -y -qq --no-install-recommends --no-remove "$@")
    local -x DEBIAN_FRONTEND=noninteractive
    output=$({ "${install[@]}" || { apt-get update -qq; "${install[@]}"; }; } 2>&1 </dev/null) &&
        return 0
    tail -n 5 <<<"$output" >&2
    return 1
}

# without_services PREFIX COMMAND...: the packages that the command installs start no service, now
# or at the next boot, even if it is interrupted. PREFIX is empty for this machine.
without_services() (
    system=$1 policy=$1/usr/sbin/policy-rc.d enabled=$(boot_links "$1")
    # Debian asks this file before it starts a service; 101 means no.
    if [ -e "$policy" ]; then
        policy=''
    else
        printf '#!/bin/sh\nexit 101\n' >"$policy" && chmod 755 "$policy"
    fi
    trap 'boot_links "$system" | grep -vxFf <(echo "$enabled") | disable_links
        rm -f "$policy"' EXIT
    trap 'exit 130' INT TERM HUP
    "${@:2}"
)

# boot_links PREFIX: prints the symlinks that enable units of systemd and scripts of System V.
boot_links() {
    find "$1"/etc/systemd/{system,user} "$1"/etc/rc?.d/S* -type l ! -lname /dev/null 2>/dev/null
}

# Does to each symlink on its input what "systemctl disable" and "update-rc.d disable" would do.
disable_links() {
    local link
    while read -r link; do
        case "$link" in
            */rc?.d/S*) mv "$link" "${link%/*}/K${link##*/S}" ;;
            *) rm "$link" ;;
        esac
    done
}
