#!/bin/sh
true /*
# The shell runs the lines up to `exec`. Node runs this file again, and for it they are a comment.
# `npm run build` has put the Node that the packages contain into the checkout. The path is that from node_modules/.bin.
if [ "${USE_SYSTEM_NODE:-0}" = 0 ] && [ -x "${0%/*}/../../.node/bin/node" ]; then node=${0%/*}/../../.node/bin/node; else node=node; fi
# Where memory may not be both written and executed (MemoryDenyWriteExecute), Node crashes before it runs any code, unless V8 only interprets.
if [ "$1" = agent ] && ! (ulimit -c 0; "$node" -e 0; exit) 2>/dev/null && "$node" --jitless -e 0 2>/dev/null; then
  export NODE_OPTIONS="--jitless $NODE_OPTIONS"
fi
exec "$node" "$0" "$@"
*/ && require('../../../dist/tribune.js');
