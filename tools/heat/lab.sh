# shellcheck shell=bash
# A real Keystone and a real Heat engine on this machine, for the tests with the tag `heat`. The
# cloud under them is a stand-in (cloud.py), to which Heat's own resource plugins talk.
#
# Expects $root and the functions of lib.sh. Another shell may stop what one has started. All files
# are under build/heat: `prepared` is kept between runs, `run` has the logs.

heat_packages=(keystone heat-common uwsgi-plugin-python3 sqlite3 curl)
heat_tools=$root/tools/heat
heat_home=$root/build/heat
heat_run=$heat_home/run
heat_ports=()
# Debian's own has the modules that scripts here use, whatever else is on the path.
heat_python=/usr/bin/python3

# shellcheck source=tools/heat/prepare.sh
. "$heat_tools/prepare.sh"

# Starts everything and exports what clients need.
start_heat() {
    stop_heat
    say "starting Keystone and Heat (logs: build/heat/run)"
    prepare_heat && run_heat || {
        stop_heat
        return 1
    }
    export OS_AUTH_URL=http://127.0.0.1:${heat_ports[0]}/v3 OS_REGION_NAME=RegionOne
    export OS_USERNAME=demo OS_PROJECT_NAME=demo OS_PASSWORD
    export OS_USER_DOMAIN_ID=default OS_PROJECT_DOMAIN_ID=default
    export COVEY_HEAT_CLOUD=http://127.0.0.1:${heat_ports[2]}
    OS_PASSWORD=$(<"$heat_run/data/password")
}

# Ends what start_heat started, also in a shell that was killed since. Nothing of a run is kept, so
# nobody is asked to put things in order.
stop_heat() {
    local file process tries
    for file in "$heat_run"/*.pid; do
        [ -e "$file" ] || continue
        process=$(<"$file")
        for ((tries = 0; tries < 50; tries++)); do
            # After a restart of the machine the number may be somebody else's.
            [ "/proc/$process/cwd" -ef "$heat_run" ] || break
            kill -KILL -- "-$process"
            sleep 0.1
        done
        rm -f "$file"
    done
}

install_heat_packages() {
    apt_install "${heat_packages[@]}"
    # Heat has this program, which needs no message broker, up to version 24.
    have heat-all && have uwsgi_python3 && [ -r /etc/heat/api-paste.ini ] && return
    say "Tests that need Heat are skipped: they need heat-all, uwsgi_python3 and a readable" \
        "/etc/heat/api-paste.ini, but not all are here. Run this as root, on Debian 12, where" \
        "apt has them: ${heat_packages[*]}"
    return 1
}

# Keystone, Heat and the cloud, on ports that were free a moment ago.
run_heat() {
    local keystone=http://127.0.0.1:${heat_ports[0]} heat=http://127.0.0.1:${heat_ports[1]}
    local cloud=http://127.0.0.1:${heat_ports[2]}
    "$heat_python" "$heat_tools/catalogue.py" "$heat_run/data/keystone.db" "identity=$keystone/v3" \
        "orchestration=$heat/v1/%(project_id)s" "compute=$cloud/compute/v2.1" \
        "image=$cloud/image" "network=$cloud/network" "load-balancer=$cloud/lb" "dns=$cloud/dns" ||
        return
    start_daemon cloud "$heat_python" "$heat_tools/cloud.py" "${heat_ports[2]}"
    run_keystone
    start_daemon heat heat-all --config-file "$heat_run/heat.conf"
    await_answer cloud "$cloud/compute" && await_answer keystone "$keystone/v3" &&
        await_answer heat "$heat/"
}

run_keystone() {
    # Heat takes a kept connection that uWSGI has closed for a Keystone that is down.
    start_daemon keystone env "OS_KEYSTONE_CONFIG_FILES=$heat_run/keystone.conf" uwsgi_python3 \
        --http-socket "127.0.0.1:${heat_ports[0]}" --wsgi-file /usr/bin/keystone-wsgi-public \
        --master --no-orphans --processes 2 --add-header 'Connection: close'
}

# start_daemon NAME COMMAND...: in a process group of its own, which can be ended as a whole, and
# which an interrupt from the terminal does not reach.
start_daemon() {
    local name=$1
    shift
    # A proxy for the world outside does not lead to this machine.
    setsid env -C "$heat_run" no_proxy=127.0.0.1 PYTHONDONTWRITEBYTECODE=1 "$@" \
        >"$heat_run/$name.log" 2>&1 </dev/null &
    echo $! >"$heat_run/$name.pid"
    # Or the shell would tell of its end.
    disown
}

# await_answer NAME URL: until the process answers there, for a minute at most.
await_answer() {
    local tries
    for ((tries = 0; tries < 300; tries++)); do
        curl -s --noproxy '*' --max-time 5 -o /dev/null "$2" && return
        kill -0 "$(<"$heat_run/$1.pid")" 2>/dev/null || break
        sleep 0.2
    done
    tail -n 20 "$heat_run/$1.log" >&2
    say "$1 does not answer at $2. Its log: build/heat/run/$1.log"
    return 1
}
