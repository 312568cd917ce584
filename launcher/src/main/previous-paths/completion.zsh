#compdef gregor
# Release 0.1 had the completion here, and a ~/.zshrc may source this path.
. "${${(%):-%x}:A:h}/../../tools/completion.zsh"
