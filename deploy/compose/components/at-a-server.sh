#!/bin/sh
# Runs a command of the image against a server that is ready.
set -eu

# These commands change the agent that gets them, so another one must not stand in.
case " $* " in
  *" leave "* | *" maint "* | *" reload "* | *" services register "* | *" services deregister "* | *" set-agent-token "*)
    exec docker-entrypoint.sh "$@"
    ;;
esac

ready=$(node /tribune/config/ready-server.mjs)
[ "$ready" = "${TRIBUNE_HTTP_ADDR:-}" ] || echo "$TRIBUNE_HTTP_ADDR is not ready, so this command goes to $ready." >&2
TRIBUNE_HTTP_ADDR=$ready
exec docker-entrypoint.sh "$@"
