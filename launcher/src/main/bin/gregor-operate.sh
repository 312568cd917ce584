# shellcheck shell=bash
# Sourced by bin/gregor: the commands that operate a running node.
