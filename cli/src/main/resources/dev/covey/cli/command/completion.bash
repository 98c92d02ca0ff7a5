# Completion of covey for bash: put it into /etc/bash_completion.d/covey.
_covey() {
    local line
    COMPREPLY=()
    while IFS= read -r line; do
        # Inside an open quote, bash inserts the text as it is and closes the quote.
        case ${COMP_WORDS[COMP_CWORD]} in
            \'*) COMPREPLY+=("${line//\'/\'\\\'\'}") ;;
            \"*) COMPREPLY+=("$(printf '%s' "$line" | sed 's/[$`"\\]/\\&/g')") ;;
            *) COMPREPLY+=("$(printf '%q' "$line")") ;;
        esac
    done < <("$1" completion next -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -o default -F _covey covey
