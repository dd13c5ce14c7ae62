#!/bin/sh
# Generates the secrets of components.yaml once, and gives each kind of component its share.
set -eu
umask 077
cd /secrets/admin

uuid() { cat /proc/sys/kernel/random/uuid; }

# management.token appears last, so an interrupted run starts again.
generate() {
  if [ -e ../server/key.pem ]; then
    echo 'The cluster has secrets, but management.token is missing: restore the volume admin-secrets.' >&2
    exit 1
  fi
  rm -f ./*.pem
  tribune tls ca create -days=1825
  tribune tls cert create -days=1825 -client
  tribune tls cert create -days=1825 -server -additional-dnsname=catalog-api \
    -additional-dnsname=catalog-api-1 -additional-dnsname=catalog-api-2 -additional-dnsname=catalog-api-3 >/dev/null
  key=$(tribune keygen)
  echo "encrypt = \"$key\"" >gossip.hcl
  uuid >management.new
  cat >owner.hcl <<END
acl {
  tokens { initial_management = "$(cat management.new)" }
  token_files {
    agent = "/tribune/secrets/agent.token"
    dns   = "/tribune/secrets/dns.token"
  }
}
END
  sync ./*
  mv management.new management.token
  sync .
}

# A running component never sees a partial file.
copy() {
  install -o 1000 -g 1000 -m 600 "$1" "$2.new"
  sync "$2.new"
  mv "$2.new" "$2"
}

# share VOLUME CERTIFICATE FILE...
share() {
  volume=/secrets/$1
  copy consul-agent-ca.pem "$volume/ca.pem"
  copy "dc1-$2-consul-0.pem" "$volume/cert.pem"
  copy "dc1-$2-consul-0-key.pem" "$volume/key.pem"
  shift 2
  for file; do copy "$file" "$volume/$file"; done
}

# A checkout under a strict umask hides these files, which hold no secrets, from the components' user.
(cd /tribune/config && find . agent.hcl ./*.sh ./*.mjs -maxdepth 0 ! -perm -o=r ! -user 1000 ! -group 1000 \
  -exec chmod a+rX {} +) || true

[ -e management.token ] || generate
# To rotate one of these tokens, delete its file.
[ -s server.hcl ] || echo "pieces { token = \"$(uuid)\" }" >server.hcl
[ -s gateway.hcl ] || echo "pieces { dns-gateway { token = \"$(uuid)\" } }" >gateway.hcl
sync server.hcl gateway.hcl
share gateway client gateway.hcl
share server server gateway.hcl server.hcl gossip.hcl
for n in 1 2 3; do share "owner-$n" server gateway.hcl server.hcl gossip.hcl owner.hcl; done
# These stand in until tokens.sh has replaced them, so that a new server can register itself at once.
for owner in /secrets/owner-*; do
  [ -s "$owner/agent.token" ] || cut -d'"' -f2 server.hcl >"$owner/agent.token"
  [ -s "$owner/dns.token" ] || echo anonymous >"$owner/dns.token"
done
chown -R 1000:1000 /secrets/*
