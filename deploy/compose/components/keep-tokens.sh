#!/bin/sh
# Runs tokens.sh again whenever one of its tokens has gone, as after the restore of another cluster's backup.
set -eu
export NODE_EXTRA_CA_CERTS="$TRIBUNE_CACERT"

while true; do
  sh /tribune/config/at-a-server.sh node /tribune/config/await-lost-token.mjs
  sleep 2
  sh /tribune/config/tokens.sh
done
