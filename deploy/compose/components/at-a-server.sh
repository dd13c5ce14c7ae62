#!/bin/sh
# Runs a command of the image against a server that is ready.
set -eu

TRIBUNE_HTTP_ADDR=$(node /tribune/config/ready-server.mjs)
exec docker-entrypoint.sh "$@"
