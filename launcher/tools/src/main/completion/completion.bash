# shellcheck shell=bash
# Completion of gregor in bash. Load it with: eval "$(gregor completion bash)"
# Names from the node are quoted and never evaluated: compgen -W would expand them.

_gregor_options() {
  case $1 in
    version | help) ;;
    completion) echo bash zsh ;;
    *) "$2" "$1" --help 2>/dev/null </dev/null | grep -oE -- '(^|[[ ])--[a-z][a-z-]*' | tr -d '[ ' | sort -u ;;
  esac
}

_gregor() {
  local line=${COMP_LINE:0:COMP_POINT} words=() home=() at=2 program current head word
  # Bash splits COMP_WORDS at : and =. The last letter keeps an empty last word.
  # shellcheck disable=SC2162 # backslashes quote
  IFS=$' \t' read -a words <<<"${line}x"
  words[${#words[@]} - 1]=${words[${#words[@]} - 1]%x}
  current=${words[${#words[@]} - 1]}
  program=${words[0]/#\~\//$HOME/}
  COMPREPLY=()

  if ((${#words[@]} == 2)); then
    for word in start stop status drain reload update console shell watch call format check recover demo completion version help; do
      [[ $word != "$current"* ]] || COMPREPLY+=("$word")
    done
    return
  fi
  if [[ ${words[1]} != shell ]]; then
    if [[ ${words[${#words[@]} - 2]} =~ ^(-o|--output)$ ]]; then
      [[ json != "$current"* ]] || COMPREPLY=(json)
    elif [[ $current == -* || ${words[1]} == completion ]]; then
      for word in $(_gregor_options "${words[1]}" "$program"); do
        [[ $word != "$current"* ]] || COMPREPLY+=("$word")
      done
    fi
    return
  fi

  case ${words[2]} in
    --home) at=4 home=(--home "${words[3]:-}") ;;
    --home=*) at=3 home=(--home "${words[2]#--home=}") ;;
  esac
  if ((${#words[@]} == 3 || ${#words[@]} == at + 1)) && [[ $current == -* ]]; then
    for word in --home --url --keep-going --help; do
      [[ ! $word =~ ^--(home|url)$ || ${#words[@]} == 3 ]] || continue
      [[ $word != "$current"* ]] || COMPREPLY+=("$word")
    done
    return
  fi
  ((${#words[@]} > at)) || return 0
  ((${#home[@]} == 0)) || home[1]=${home[1]/#\~\//$HOME/}

  # Bash replaces only what follows the last : or = of the word.
  head=
  while [[ ${current:${#head}} =~ ^[^:=]*([:=]) && $COMP_WORDBREAKS == *"${BASH_REMATCH[1]}"* ]]; do
    head+=${BASH_REMATCH[0]}
  done
  while IFS= read -r word; do
    [[ $word != *= ]] || compopt -o nospace 2>/dev/null
    [[ $word == "$head" ]] || COMPREPLY+=("$(printf %q "${word#"$head"}")")
  done < <("$program" shell ${home[@]+"${home[@]}"} shell:suggest -- "${words[@]:at}" 2>/dev/null </dev/null)
  [[ $current == /* ]] || compopt +o default 2>/dev/null
  return 0
}

complete -o default -F _gregor gregor
