#compdef muster
# Zsh completion for muster.
_muster() {
  local -a found
  found=(${(f)"$($words[1] __complete "${(@)words[2,CURRENT]}" 2>/dev/null)"})
  found=(${${found%$'\t'}/$'\t'/:})
  if (($#found)); then _describe muster found; else _files; fi
}

# Zsh either autoloads this file from $fpath or sources it.
if [[ $funcstack[1] == _muster ]]; then _muster "$@"; else compdef _muster muster; fi
