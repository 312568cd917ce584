#compdef gregor
# Completion of gregor in zsh. Load it after compinit with: eval "$(gregor completion zsh)"
# Names from the node are never evaluated; compadd quotes them.

_gregor() {
  local -a typed home found commands
  local program at=3
  typed=("${(@Q)words[1,CURRENT-1]}" "${(Q)PREFIX}")
  program=${typed[1]/#\~\//$HOME/}

  if ((CURRENT == 2)); then
    commands=(
      'start:run a node in the foreground'
      'stop:stop the node'
      'status:tell whether the node runs and is ready'
      'drain:move leaders and clients away, then stop'
      'reload:apply the changes of the configuration file'
      'update:take over a newer release without a restart'
      'console:print the address of the console'
      'shell:send a command to the node'
      'watch:build and deploy a plugin whenever you save'
      'call:send a request to an API that a plugin has added'
      'format:format the log directories'
      'check:check a configuration'
      'recover:rebuild a quorum that has lost most of its controllers'
      'demo:start a cluster on this machine'
      'completion:print a completion script'
      'version:show the version'
      'help:show the help'
    )
    _describe command commands
    return
  fi
  if [[ ${typed[-2]} == --home ]]; then
    _directories
    return
  fi
  case ${typed[2]} in
    version | help) return 1 ;;
    completion) compadd bash zsh; return ;;
    shell) ;;
    *)
      [[ ${typed[-2]} != (-o|--output) ]] || { compadd json; return }
      [[ $PREFIX == -* ]] || { _files; return }
      compadd -- ${(fu)"$("$program" "${typed[2]}" --help 2>/dev/null </dev/null | grep -oE -- '(^|[[ ])--[a-z][a-z-]*' | tr -d '[ ')"}
      return
      ;;
  esac

  if ((CURRENT == 3)) && [[ $PREFIX == -* ]]; then
    compadd -- --home --url --keep-going --help
    return
  fi
  case ${typed[3]} in
    --home) at=5 home=(--home "${typed[4]/#\~\//$HOME/}") ;;
    --home=*) at=4 home=("${typed[3]}") ;;
  esac
  if ((CURRENT == at)) && [[ $PREFIX == -* ]]; then
    compadd -- --keep-going --help
    return
  fi
  if [[ $PREFIX == /* ]]; then
    _files
    return
  fi
  found=(${(f)"$("$program" shell "${home[@]}" shell:suggest -- "${(@)typed[at,-1]}" 2>/dev/null </dev/null)"})
  compadd -S '' -- ${(M)found:#*=}
  compadd -- ${found:#*=}
  ((${#found}))
}

if [[ ${funcstack[1]} == _gregor ]]; then
  _gregor "$@"
else
  compdef _gregor gregor
fi
