# shellcheck shell=bash
# Bash completion for muster. Without a candidate, Bash completes file names.
_muster() {
  mapfile -t COMPREPLY < <(
    "${COMP_WORDS[0]}" __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null | cut -f1
  )
}
complete -o default -F _muster muster
