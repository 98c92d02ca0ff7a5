# shellcheck shell=bash
# Makes the documents' pictures of the console from a running `covey demo`. Expects $root.

# The pages of console/scripts/shots.mjs that the documents show, each with its file's name.
pictures=(map:console cluster:demo-site project:project)

find_chromium() { command -v "${CHROMIUM:-chromium-headless-shell}" || command -v chromium; }

need_chromium() {
    CHROMIUM=$(find_chromium || { apt_install chromium >&2 && find_chromium; }) ||
        die "The pictures need Chromium."
    export CHROMIUM
}

# Makes pictures of the subscription page in each language. Needs no cluster.
page_screenshots() {
    local node
    need_chromium
    [ -n "$(fc-list :lang=zh-cn)" ] || apt_install fonts-wqy-microhei
    node=$(find_node || get_node) && in_console && "$root/dev" test TranslatedPagesTest &&
        "$node/node" "$root/console/scripts/subscription-shots.mjs" \
            "$root/master/target/subscription-pages" "$root/build/screenshots"
}

# deploy_sample_project DATA_DIRECTORY: deploys a project to the demo. The demo reaches no registry,
# so BusyBox stands in for the programs. The picture shows where the project came from, so this
# needs namespaces of its own for mounts and the host name.
deploy_sample_project() (
    local folder=/srv/wiki program
    hostname laptop && mount -t tmpfs sample /srv || exit 1
    mkdir -p "$folder/image/bin" && cd "$folder" || exit 1
    cp "$(command -v busybox)" image/bin || exit 1
    for program in sh httpd ls; do ln -s busybox "image/bin/$program"; done
    printf 'FROM scratch\nCOPY bin /bin\n' >image/Dockerfile
    cat >compose.yaml <<'END'
services:
  web:
    build: image
    command: httpd -f -v -p 80 -h /bin
    ports: ["8090:80"]
    depends_on: [db]
    x-covey: {minSize: 2, maxSize: 4}
  db:
    build: image
    command: httpd -f -p 5432
    volumes: ["data:/data"]
    x-covey: {protect: true}
  cleanup:
    build: image
    command: ls /
    x-covey: {cron: "30 2 * * *"}
volumes:
  data: {x-covey: {bytes: 300MiB}}
END
    # The image stays out of this machine's own storage.
    printf '[storage]\ndriver = "vfs"\ngraphroot = "%s"\nrunroot = "%s"\n' \
        "$folder.images" "$folder.run" >"$folder.conf"
    CONTAINERS_STORAGE_CONF=$folder.conf "$root/covey" project deploy --data-dir "$1" >&2
)

dev_screenshots() {
    local node facts picture shots=$root/build/screenshots
    is_root || die "The pictures show the demo's site, so they need root."
    need_chromium
    have podman && have haproxy && have busybox || apt_install podman runc haproxy busybox-static
    node=$(find_node || get_node) && in_console || return 1

    coproc demo { exec "$root/covey" demo -o json; }
    # shellcheck disable=SC2154,SC2064 # coproc sets it
    trap "kill $demo_PID 2>/dev/null; wait" EXIT
    read -r facts <&"${demo[0]}" || die "The demo did not start."
    [[ $facts == *'"leftOut":[]'* ]] || die "The demo has left something out: ${facts#*leftOut}"
    export -f deploy_sample_project
    [[ $facts =~ \"dataDirectory\":\"([^\"]*) ]] &&
        root=$root unshare --mount --uts bash -c "deploy_sample_project '${BASH_REMATCH[1]}'" ||
        die "The sample project did not start."
    [[ $facts =~ \"console\":\"([^\"]*) ]] || die "The demo has printed no link."
    # The charts should have something to show.
    say "letting the demo run for ${COVEY_SCREENSHOTS_AFTER:=90} seconds"
    sleep "$COVEY_SCREENSHOTS_AFTER"

    (
        cd "$root/console" && IFS=, &&
            COVEY_DEMO_LINK=${BASH_REMATCH[1]} "$node/node" scripts/shots.mjs --out "$shots" \
                --size wide --theme light --only "${pictures[*]%:*}"
    ) || return 1
    for picture in "${pictures[@]}"; do
        cp "$shots/${picture%:*}-wide-light.png" "$root/docs/images/${picture#*:}.png" &&
            say "wrote docs/images/${picture#*:}.png" || return 1
    done
}
