# shellcheck shell=bash disable=SC2016
# The steps of ConfigFilesTest that run on one host. Sourcing this file enters the mount.
set -eEuo pipefail
trap 'echo "line $LINENO: $BASH_COMMAND"; tail /var/log/units.log /var/lib/covey/log/covey*' ERR
export HOME=/root LC_ALL=C.UTF-8 TERM=xterm
mount=/etc/covey/cluster
umask 022

eventually() {
    local deadline=$((SECONDS + 90))
    until "$@" >/dev/null 2>&1; do
        [ $SECONDS -lt $deadline ] || { echo "timed out: $*" && "$@" && return; } || return 1
        sleep 0.2
    done
}

holds() { diff "$1" <(echo "$2"); }

# fails PATTERN COMMAND...: the command fails, and its output matches.
fails() {
    local output
    ! output=$("${@:2}" 2>&1 </dev/null) && [[ $output =~ $1 ]] && return
    echo "expected '${*:2}' to fail with '$1': $output"
    return 1
}

editors() {
    echo one >redirected && echo two >redirected
    echo old >edited
    vi -N -u NONE -es -c 's/old/vi/' -c wq edited
    sed -i s/vi/sed/ edited
    { eventually grep -q sed /root/screen && printf 'nano \023\030'; } |
        script -qfec 'nano edited' /root/screen >/dev/null
    holds edited 'nano sed'
}

# No way of saving deletes the file on the way. The test reads its history afterwards.
saves() {
    echo 0 >saved
    vi -N -u NONE -es -c 'set backupcopy=no' -c s/0/1/ -c wq saved
    vi -N -u NONE -es -c 'set backupcopy=yes' -c s/1/2/ -c wq saved
    sed -i s/2/3/ saved
    sed -i.before s/3/4/ saved
    perl -i.bak -pe s/4/5/ saved
    echo 6 >saved.new && mv saved.new saved
    holds saved 6 && holds saved.before 3 && holds saved.bak 4
    echo 7 >/root/next && cp --backup=numbered /root/next saved
    holds saved 7 && holds saved.~1~ 6
    vi -N -u NONE -es -c 'set backupcopy=no' -c %d -c wq saved
    test -f saved -a ! -s saved
    # A rename that no new file follows is still a rename.
    mkdir moved && echo x >moved/a && echo x >gone
    mv moved/a moved/a.bak && mv gone gone.bak
    test "$(ls moved)" = a.bak -a ! -e gone
    rm -r moved
}

describe() { (cd "$1" && find . -printf '%p %m %u %Ts\n' | sort); }

copies() {
    mkdir -p '/root/tree/größe 1'
    echo text >/root/tree/a && : >/root/tree/empty
    head -c 200k /dev/urandom >'/root/tree/größe 1/b'
    chmod 640 /root/tree/a && touch -d 2020-01-02 /root/tree/a
    cp -a /root/tree temporary && mv temporary copied
    rsync -a /root/tree/ synced
    for copy in copied synced; do
        diff -r /root/tree $copy
        diff <(describe /root/tree) <(describe $copy)
    done
    echo new >new && mv new copied/a
    holds copied/a new
    truncate -s 2 copied/a && echo t >>copied/a
    holds copied/a net
    : >copied/a
    test ! -s copied/a
    fails 'not empty' rmdir synced
    rm -r synced
}

version_control() (
    git init -q --template= repository
    cd repository
    echo one >file && git add file
    git -c user.name=A -c user.email=a@example.org commit -qm first
    git diff --exit-code HEAD
)

locks_and_watches() {
    flock lock sh -c '! flock -n lock true'
    flock -n lock true
    inotifywait -t 60 -e close_write --include watched . >/root/events 2>&1 &
    eventually grep -q established /root/events
    echo x >watched
    wait $!
    # An open file outlives its name.
    exec 3<watched && rm watched
    holds <(cat <&3) x
}

attributes() {
    useradd --system covey
    echo x >owned && chown covey: owned && chmod 600 owned
    test "$(stat -c %U:%G:%a owned)" = covey:covey:600
    runuser -u covey cat owned
    runuser -u nobody cat edited
    fails 'Permission denied' runuser -u nobody cat owned
    fails 'Permission denied' runuser -u nobody touch mine
    fails 'not permitted' chown nobody owned
    fails 'not permitted' chmod u+s owned
    fails 'not supported' ln owned link
    fails 'not supported' ln -s /etc/shadow link
    fails 'not supported' mknod device c 1 3
    grep -q "$mount .*nosuid,nodev,noexec" /proc/mounts
}

limits() {
    head -c 1M /dev/urandom >/root/large
    cp /root/large large
    fails 'File too large' dd if=/dev/zero of=large bs=1025 count=1024
    cmp /root/large large
}

# contend OWN OTHER: two nodes run it at once. Only the first append finds no file.
contend() {
    touch "ready-$1" && eventually test -e "ready-$2"
    for i in {1..20}; do echo "$1 $i" >>log; done
    for i in {1..5}; do eventually sed -i "\$a $1 $i" edits; done
}

contended() {
    diff <(sort log) <(printf '%s\n' {two,worker}\ {1..20} | sort) &&
        diff <(sort edits) <(printf '%s\n' start {two,worker}\ {1..5} | sort)
}

validators() {
    covey config rule set proxy --suffix .cfg --check 'haproxy -c -f $FILE'
    mkdir proxy schemas
    printf 'listen web\n  bind :8080\n' | tee proxy/a.cfg
    sed -i s/8080/8081/ proxy/a.cfg
    fails 'Bad message' sed -i s/bind/bond/ proxy/a.cfg
    fails 'Bad message' sed -i.bak s/bind/bond/ proxy/a.cfg
    eventually test -e proxy/a.cfg
    fails 'Bad message' cp /etc/passwd proxy/a.cfg
    fails '' vi -N -u NONE -es -c '%s/bind/bond/' -c wq proxy/a.cfg
    VISUAL='sed -i s/bind/bond/' fails 'Your version is in.*unknown keyword' \
        covey config edit proxy/a.cfg
    fails 'Bad message' bash -c 'echo nonsense >>proxy/a.cfg'
    cp proxy/a.cfg proxy/b.cfg && rm proxy/b.cfg
    grep -q 'bind :8081' proxy/a.cfg

    covey config rule set rules.nft --check 'nft -c -f $FILE'
    echo 'table inet example {}' | tee rules.nft
    fails 'Bad message' sed -i s/table/chair/ rules.nft

    echo '{"required": ["port"]}' >schemas/app.json
    covey config rule set app.yaml --check "yq . \$FILE | jsonschema $mount/schemas/app.json"
    echo 'port: 80' | tee app.yaml
    fails 'Bad message' sed -i s/port/prot/ app.yaml
}

as_node() {
    curl -sk --fail-with-body --cert /var/lib/covey/pki/node.crt --key /var/lib/covey/pki/node.key \
        -H 'Content-Type: application/json' -d "$2" "https://$master:8443/v1/$1"
}

# hostile_worker MASTER VERSION_OF_THE_PRIVATE_FILE
hostile_worker() {
    local master=$1 change
    eventually fails '^$' grep -r -D skip -e was-public -e top-secret /var/lib/covey/agent/files .
    fails 'Permission denied' tee apps/web/site
    fails 'Permission denied' mv apps elsewhere
    fails unauthenticated as_node clusters/self/config-rules '{"path":"a","onChange":"id"}'
    fails no_such_path as_node node-config-files:read '{"path":"private/key","version":'"$2}"
    as_node node-config-files:sync '{"after":{"scope":"","version":0}}' >/root/all
    grep -q edited /root/all
    fails '^$' grep private /root/all
    for change in '"put","path":"apps/web/x","content":""' '"delete","path":"private/key"' \
        '"rename","path":"private/key","target":"loot"' '"update","path":"apps","mode":511' \
        '"rename","path":"edited","target":"apps/web/site"'; do
        fails masters_only as_node node-config-files:write \
            '{"user":"root","change":{"action":'"$change}}"
    done
}

frozen_agent() {
    kill -STOP "$1"
    fails 'not connected' cat edited
    kill -CONT "$1"
    eventually cat edited
}

killed_agent() {
    exec 3<edited
    kill -9 "$1"
    eventually fails 'not connected' sh -c 'cat <&3'
    eventually cat $mount/edited
}

killed_mount_command() {
    cd /root && mkdir second
    fails 'inside the data directory' covey config mount /var/lib/covey/log
    (covey config mount second || true) >/dev/null 2>&1 &
    eventually cat second/edited
    exec 3<second/edited
    kill -9 "$(pgrep -P $!)"
    eventually rmdir second
}

eventually ls $mount
eventually mountpoint $mount
cd $mount
