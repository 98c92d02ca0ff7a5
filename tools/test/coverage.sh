# shellcheck shell=bash
# ./dev test --coverage: JaCoCo measures the JVMs that run JUnit, but not the nodes that they start.

coverage_folder=$root/build/coverage

# Prints the JVM's option that records the coverage.
coverage_agent() {
    local jar
    rm -rf "$coverage_folder"
    for jar in "agent:$jacoco_version:jar:runtime" "cli:$jacoco_version:jar:nodeps"; do
        run_maven -q -N dependency:copy "-Dartifact=org.jacoco:org.jacoco.$jar" \
            -Dmdep.stripVersion -Dmdep.stripClassifier "-DoutputDirectory=$coverage_folder" >&2 ||
            die "Cannot get JaCoCo from Maven Central."
    done
    printf %s "-javaagent:$coverage_folder/org.jacoco.agent.jar" \
        "=destfile=$coverage_folder/tests.exec,includes=dev.covey.*"
}

report_coverage() {
    local folder inputs=() classes=$coverage_folder/classes
    if [ ! -e "$coverage_folder/tests.exec" ]; then
        say "There is no coverage report, because no Java test ran."
        return 0
    fi
    say "writing the coverage report"
    for folder in [a-z]*/src/main/java; do inputs+=(--sourcefiles "$folder"); done
    # Only packages with sources count. The others are generated.
    while read -r folder; do
        mkdir -p "$classes/${folder#*/java/}" &&
            cp "${folder/src\/main\/java/target/classes}"/*.class "$_" 2>/dev/null
    done < <(find [a-z]*/src/main/java -name '*.java' ! -name 'package-*' -printf '%h\n' | sort -u)
    inputs+=(--classfiles "$classes")
    "$JAVA_HOME/bin/java" -jar "$coverage_folder/org.jacoco.cli.jar" report --quiet \
        "$coverage_folder/tests.exec" "${inputs[@]}" --html "$coverage_folder" \
        --csv "$coverage_folder/classes.csv" || return 1
    echo "Least covered packages (all are in build/coverage/index.html):"
    awk -F, 'NR > 1 { lines[$2] += $8 + $9; covered[$2] += $9 }
        END { for (name in lines) if (lines[name]) printf "%7.1f %% of %4d lines  %s\n",
            100 * covered[name] / lines[name], lines[name], name }' "$coverage_folder/classes.csv" |
        sort -k1,1n -k4,4rn | sed -n 1,5p
}
