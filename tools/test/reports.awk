# Reads reports in JUnit's XML format as JUnit, Vitest, Playwright and Go write them. Prints
# tab-separated fields: for each test "passed", "failed" or "skipped", then its name and the reason;
# for each class or file of tests "seconds", the sum of its tests' times, then its name; for each
# one with a failed test "repeat" if the file that the variable "repeatable" names allows a second
# run after each of its failures, or else "final", then its name. Ignores the classes in left_out
# (" a.B a.C ").

BEGIN { while ((getline < repeatable) > 0) if ($1 ~ /^(any|timeout)$/) allowed[$2] = $1 }

function may_repeat(    pattern) {
    for (pattern in allowed) if (class ~ pattern && (allowed[pattern] == "any" || timeout)) return 1
    return 0
}

function attribute(line, name,    found) {
    if (!match(line, "[ <]" name "=\"[^\"]*\"")) return ""
    found = substr(line, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
    gsub(/&quot;/, "\"", found); gsub(/&lt;/, "<", found); gsub(/&gt;/, ">", found)
    gsub(/&#(9|10|13);/, " ", found); gsub(/&apos;/, "'", found); gsub(/&amp;/, "\\&", found)
    return found
}

# Why a test did not pass: the message, or else the first line of the exception.
function why(line,    found) {
    found = attribute(line, "message")
    if (found == "" && match(line, /CDATA\[([^ ]*: )?/)) found = substr(line, RSTART + RLENGTH)
    sub(/\]\]>.*/, "", found)
    return substr(found, 1, 300)
}

function finish() {
    if (state != "" && class in seconds) {
        print state "\t" name (reason == "" ? "" : ": " reason)
        if (state == "failed") failed[class] += !may_repeat()
    }
    state = reason = ""
    timeout = in_failure = 0
}

# A wait ran out, and no assertion failed inside it.
/^[ \t]*<(failure|error)[ \/>]/ && !in_text { in_failure = 1 }
in_failure && /(type="|^Caused by: )org\.awaitility\.core\.ConditionTimeout/ { timeout = 1 }
in_failure && /^Caused by: [^ ]*(Assertion|opentest4j)/ { timeout = 0 }
/<\/(failure|error)>|^[ \t]*<system-/ { in_failure = 0 }

# Output and stack traces may quote anything, reports included.
in_text { in_text = !/\]\]>/ || /<!\[CDATA\[/; next }
/<!\[CDATA\[/ && !/\]\]>/ { in_text = 1 }

/^[ \t]*<testcase / {
    finish()
    state = "passed"
    class = attribute($0, "classname")
    name = class "." attribute($0, "name")
    time = attribute($0, "time"); gsub(/,/, "", time)
    if (class == "" || !index(left_out, " " class " ")) seconds[class] += time
}
/^[ \t]*<(failure|error)[ \/>]/ { state = "failed"; reason = why($0) }
/^[ \t]*<skipped[ \/>]/ && state == "passed" { state = "skipped"; reason = why($0) }
END {
    finish()
    for (class in seconds) printf "seconds\t%.1f\t%s\n", seconds[class], class
    for (class in failed) print (failed[class] ? "final" : "repeat") "\t" class
}
