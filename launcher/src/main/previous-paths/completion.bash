# shellcheck shell=bash disable=SC1091
# Release 0.1 had the completion here, and a ~/.bashrc may source this path.
. "$(dirname "${BASH_SOURCE[0]}")/../../tools/completion.bash"
