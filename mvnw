#!/usr/bin/env bash
# Runs Maven on a JDK that can build Covey. It finds or downloads both, as ./covey and ./dev do.
set -u
maven=''
root=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
for part in versions lib jdk maven build; do
    # shellcheck source=/dev/null
    . "$root/tools/$part.sh"
done

need_java
exec "$maven" "$@"
