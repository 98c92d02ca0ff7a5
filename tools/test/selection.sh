# shellcheck shell=bash
# Decides which Java test classes run, in which jobs and in which order. Runs in the checkout.

# test_classes EXCLUDED_TAGS: prints "LAYER/JOB MODULE CLASS" for each test class that does not
# carry one of the tags, which are given as "long|heat". An acceptance class is a job of its own,
# unless it uses the shared cluster; in other layers the classes of a module share one JVM. A class
# in which only some methods carry the tag "integration" is in two layers.
test_classes() {
    find [a-z]*/src/test/java -name '*Test.java' | LC_ALL=C sort | awk -F/ -v excluded="$1" '{
        class = $0; gsub(/^.*\/java\/|\.java$/, "", class); gsub(/\//, ".", class)
        layer = $1 == "store" ? "store" : $1 == "simulation" ? "scenarios" : "unit"
        if (class ~ /\.e2e\.rules\./) layer = "rules"
        shared = mixed = left_out = 0
        while ((getline line < $0) > 0) {
            if (line ~ /^ *@Tag\("acceptance"/) layer = "acceptance"
            if (line ~ /^@Tag\("journey"/) layer = "journey"
            if (line ~ /^@Tag\("integration"/) layer = "integration"
            if (line ~ /^ +@Tag\("integration"/) mixed = 1
            if (line ~ /^@Tag\("shared"/) shared = 1
            if (line ~ "^@Tag[(]\"(" excluded ")\"") left_out = 1
        }
        close($0)
        job = shared ? "shared" : layer == "acceptance" ? substr($NF, 1, length($NF) - 5) : $1
        if (!left_out) print layer "/" job, $1, class
        if (!left_out && mixed) print "integration/" job, $1, class
    }'
}

# Prints the simple names of the classes that run with Debian 13's programs.
debian13_classes() {
    grep -rl '^@Tag("debian13")' e2e/src/test/java | xargs basename -s .java
}

# shard NUMBER: prints the arguments that shards.txt has for it, one on each line.
shard() {
    awk -v number="$1" '/^[0-9]/ && $1 == number { for (i = 2; i <= NF; i++) print $i }' \
        tools/test/shards.txt
}

# only NAME...: keeps the lines of test_classes that have one of the names as layer, job or class.
only() {
    awk -v names=" $* " 'function named(word) { return index(names, " " word " ") }
        { layer = $1; sub(/\/.*/, "", layer); simple = $3; sub(/.*\./, "", simple) }
        named(layer) || named($1) || named($3) || named(simple)'
}

# Groups the lines of test_classes into "LAYER/JOB MODULE CLASS...".
as_jobs() {
    awk '{ classes[$1 " " $2] = classes[$1 " " $2] " " $3 }
        END { for (job in classes) print job classes[job] }'
}

# slowest_first FILE: sorts jobs by the seconds in the file, so that no slow job starts last.
# Jobs that the file does not know come first, and among those the ones with the most classes.
slowest_first() {
    awk -v file="$1" 'BEGIN { while ((getline < file) > 0) seconds[$1] = $2 }
        { print ($1 in seconds ? seconds[$1] : 99999 + NF), $0 }' |
        sort -k1,1rn -k2,2 | cut -d' ' -f2-
}

# changed_files REVISION: the files that differ since this branch left it, untracked ones included.
changed_files() {
    local base
    base=$(git merge-base HEAD "$1" 2>/dev/null) ||
        die "Cannot compare with $1: git does not know it. Run 'git fetch', or name" \
            "another revision: --changed=HEAD."
    git diff --name-only --no-renames "$base"
    git ls-files --others --exclude-standard
}

# affected_by_path FILE...: the layers and classes that use these files without a reference from
# compiled code. Affected.java finds the others.
affected_by_path() {
    local file
    echo rules static BreakingChangesTest TestSelectionTest
    for file; do
        case "$file" in
            pom.xml | .mvn/* | tools/versions.sh | tools/test/jvm.options | */package/share/jit.*)
                echo unit scenarios journey console go integration store acceptance browser
                echo static/compiler
                ;;
            console/e2e/real/* | console/e2e/page.ts | console/playwright.browser.ts)
                echo browser ConsoleInBrowserTest GuestInBrowserTest
                ;;
            go/etcd/* | tools/go.sh) echo go journey store OneMachineTest ;;
            */covey-demo | node/src/main/java/*/demo/*) echo DemoTest ;;
            go/xray/*) echo go journey integration/agent ProtocolsTest VpnServiceTest DemoTest ;;
            compatibility/*) echo ClusterSamplesTest UpgradeTest ;;
            go/fs/*) echo go ConfigFilesTest ;;
            tools/gates | tools/GateKeys.java) echo static/compiler GateKeysTest ;;
            console/* | tools/node.sh) echo console browser ;;
            docs/openapi.json)
                echo console OpenApiGoldenTest GeneratedClientTest ApiFieldNamesTest
                ;;
            tools/ApiViews.java) echo unit static/compiler ;;
            tools/test/generated-client/*) echo GeneratedClientTest ;;
            tools/test/linearizability/*) echo HistoryCheckerTest LinearizabilityTest ;;
            tools/test/compose-reference/*) echo ComposeReferenceTest ;;
            docs/*/*) ;;
            docs/coming-from-a-vpn-panel.md) echo DocumentedCommandsTest PanelMoveTest ;;
            docs/upgrading.md) echo DocumentedCommandsTest UpgradeTest UpgradeUnderLoadTest ;;
            docs/monitoring.md) echo DocumentedCommandsTest PrometheusMetricsTest ;;
            */share/monitoring/*) echo PrometheusMetricsTest ;;
            README.md | docs/*.md)
                echo DocumentedCommandsTest ProxmoxProblemsTest StableAddressTest
                ;;
            covey | dev | tools/* | node/src/main/package/*)
                basename -s .java e2e/src/test/java/dev/covey/e2e/checkout/*Test.java \
                    node/src/test/java/dev/covey/node/bundle/*Test.java
                echo OneMachineTest PackagedTest
                ;;
            master/src/main/*) echo console browser journey ClusterOnHostsTest ;;
            simulation/src/test/java/*) echo console browser ;;
            # Every acceptance test runs the whole program; this one uses most of it.
            */src/main/* | */pom.xml) echo journey ClusterOnHostsTest ;;
        esac
    done
}
