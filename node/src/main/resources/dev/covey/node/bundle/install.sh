#!/bin/sh
# Installs Covey from a release or from a master, then runs `covey` with the arguments given.
# Usage: sh install.sh [ARGUMENT...]; for example: echo covey1-... | sh install.sh join -
# The package is trusted by its digest, which stands here: trust this script, and you trust it.
# COVEY_PREFIX (/opt) and COVEY_BIN (/usr/local/bin) name other places. COVEY_WARM=no leaves out
# what makes later starts faster, a minute of a processor. A command that fails and leaves no node
# leaves no program either, unless it was there before.
set -eu

folder='@URL@'
digest_amd64='@AMD64@'
digest_arm64='@ARM64@'

fail() {
    echo "covey: $*" >&2
    exit 1
}

# Everything is in a function: half a script, from a line that broke, does nothing.
install_covey() {
    prefix=${COVEY_PREFIX:-/opt}
    bin=${COVEY_BIN:-/usr/local/bin}
    check_machine
    query=${folder#"${folder%%\?*}"}
    url=${folder%%\?*}/covey-linux-$machine.tar.gz
    home=$prefix/covey-$(echo "$digest" | cut -c1-16)
    had=$(readlink "$prefix/covey" || true)
    if [ -n "$had" ] && [ "$had" != "$home" ] && keeps_node "$@"; then
        echo "covey: this machine has a node, which keeps its version." \
            "To change that, run 'covey upgrade' on a master." >&2
        return
    fi
    if [ ! -e "$home/.complete" ]; then
        work=$(mktemp -d "$prefix/.covey-install-XXXXXX")
        trap 'rm -rf "$work"' EXIT INT TERM HUP
        echo "covey: getting the program ($url)" >&2
        download "$url$query" "$work/package.tar.gz" ||
            fail "Cannot download $url. Is this machine allowed to reach it?"
        found=$(sha256sum "$work/package.tar.gz" | cut -d' ' -f1)
        [ "$found" = "$digest" ] ||
            fail "The SHA-256 of $url is $found, not $digest. Nothing was installed." \
                "Get this script again, and retry."
        tar -C "$work" -xzf "$work/package.tar.gz"
        said=$("$work/covey/runtime/bin/java" -version 2>&1) ||
            fail "The program does not start on this machine: $said"
        rm -rf "$home"
        mv "$work/covey" "$home"
        if [ "${COVEY_WARM:-}" != no ]; then
            # The class caches only shorten the start, so a slow machine does without them.
            echo "covey: preparing the program for this machine (up to three minutes)" >&2
            timeout --foreground 3m "$home/bin/covey-warm" >/dev/null 2>&1 </dev/null || true
        fi
        # The marker must not reach the disk before the program does.
        sync -f "$home" 2>/dev/null || sync
        # Who removes the program finds its links here.
        echo "$bin/covey" >"$home/.complete"
        sync "$home/.complete" "$home"
        rm -rf "$work"
        trap - EXIT INT TERM HUP
    fi
    # Links are replaced in one step: a program that runs keeps its own folder.
    ln -sfn "$home" "$prefix/covey.new" && mv -T "$prefix/covey.new" "$prefix/covey"
    ln -sfn "$prefix/covey/bin/covey" "$bin/covey.new" && mv -T "$bin/covey.new" "$bin/covey"
    sync "$prefix" "$bin"
    remove_old
}

# Whether a node would start another version without the checks of an upgrade.
keeps_node() {
    case " $* " in *' --leave-current '*) return 1 ;; esac
    [ -e "$(data_directory "$@")/node.json" ] ||
        grep -qsa "$had/lib/covey[.]jar" /proc/[0-9]*/cmdline
}

check_machine() {
    [ "$(uname -s)" = Linux ] || fail "Covey runs on Linux, not on $(uname -s)."
    case "$(uname -m)" in
        x86_64) machine=amd64 digest=$digest_amd64 ;;
        aarch64) machine=arm64 digest=$digest_arm64 ;;
        *) fail "Covey runs on amd64 and arm64, not on $(uname -m)." ;;
    esac
    [ -n "$digest" ] ||
        fail "This master has no package for $machine." \
            "Put covey-linux-$machine.tar.gz, which './dev package' makes, into the folder" \
            "'package' of its data directory, then take the command from the console again."
    for tool in tar gzip sha256sum mktemp; do
        command -v "$tool" >/dev/null || fail "'$tool' is not installed. Install it first."
    done
    mkdir -p "$prefix" "$bin" 2>/dev/null && [ -w "$prefix" ] && [ -w "$bin" ] ||
        fail "Cannot write to $prefix and $bin. Run this as root (sudo sh)."
    free=$(df -Pm "$prefix" | awk 'NR == 2 { print $4 }')
    [ "$free" -ge 600 ] ||
        fail "Covey needs 600 MB under $prefix, and $free MB are free. Free some."
}

# A master's certificate is its cluster's own, unknown here; the digest is what is checked.
download() {
    if command -v curl >/dev/null; then
        curl -fsSL --insecure --connect-timeout 15 --max-time 1800 --retry 2 -o "$2" "$1"
    elif command -v wget >/dev/null; then
        wget -q --no-check-certificate --timeout=30 --tries=3 -O "$2" "$1"
    else
        fail "Neither curl nor wget is installed. Install one of them."
    fi
}

# Older versions go, but not one that still runs.
remove_old() {
    for old in "$prefix"/covey-*; do
        [ "$old" = "$home" ] && continue
        [ -x "$old/bin/covey" ] || continue
        grep -qsaF "$old/" /proc/[0-9]*/cmdline && continue
        rm -f "$old/.complete" && sync "$old" && rm -rf "$old"
    done
}

# The data directory that the command is about.
data_directory() {
    found=${COVEY_DATA_DIR:-/var/lib/covey}
    while [ $# -gt 0 ]; do
        case "$1" in
            --data-dir) found=${2:-} ;;
            --data-dir=*) found=${1#*=} ;;
        esac
        shift
    done
    echo "$found"
}

run_covey() {
    # Only '-' asks for the input, which may otherwise be this script itself.
    case " $* " in
        *' - '*) "$prefix/covey/bin/covey" "$@" ;;
        *) "$prefix/covey/bin/covey" "$@" </dev/null ;;
    esac && return 0
    result=$?
    if [ -z "$had" ] && [ ! -e "$(data_directory "$@")/node.json" ]; then
        rm -rf "$prefix/covey" "$home" "$bin/covey"
        echo "covey: the program is removed again." >&2
    fi
    return $result
}

install_covey "$@"
[ $# -eq 0 ] || {
    run_covey "$@"
    exit
}
echo "covey: installed in $prefix/covey; run: covey --help" >&2
