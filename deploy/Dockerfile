# Images of the agent and of each service. `npm run images` builds them all, and `npm run images -- dns-gateway` one.
# On Linux, this also works after `npm run build`, and with Podman if you add `--format docker`:
#   docker build -f deploy/Dockerfile --target dns-gateway -t tribune/dns-gateway .

ARG NODE_IMAGE=node:26-bookworm-slim

# The bundle, without the parts for other platforms, and with the code that this version of Node compiles.
FROM ${NODE_IMAGE} AS program
WORKDIR /usr/lib/tribune
COPY dist ./
COPY packages/dev/tooling/bundle/code-cache.cjs /tmp/
COPY deploy/docker /scripts
RUN arch=$(node -p process.arch) \
 && case "$arch" in x64 | arm64) \
      ls "native/koffi/build/koffi/linux_$arch" "native/msgpackr-extract/prebuilds/linux-$arch" \
      || { echo "dist lacks the native modules for linux-$arch, which 'npm run images' adds" >&2; exit 1; } \
    esac \
 && find native -mindepth 3 \( -path '*/prebuilds/*' -o -path '*/build/koffi/*' \) -prune \
      ! -name "linux[-_]$arch" -exec rm -r {} + \
 && rm -f ./*.map ./*.code-cache \
 && node /tmp/code-cache.cjs "$PWD" \
 && ls ./*.code-cache
# The modes of the copied files depend on the umask of the checkout.
RUN chmod -R u=rwX,go=rX . /scripts && chmod a+x ./*.js /scripts/*

# Everything that the images share.
FROM ${NODE_IMAGE} AS base
# For checks and scripts that were written for the `consul` image: without curl, no server gets ready under HashiCorp's Helm chart.
# `TOOLS= npm run images` builds images without them where Debian's servers are out of reach.
ARG TOOLS="ca-certificates curl jq wget"
RUN if [ -n "${TOOLS}" ]; then apt-get update && apt-get install --yes --no-install-recommends ${TOOLS}; fi \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/apt /var/log/dpkg.log
# The user and folders of the `consul` image, and Tribune's own. Every user may create files in the data directories, so that a
# container can run with any user id, as on OpenShift.
RUN groupadd --non-unique --gid 1000 consul \
 && useradd --non-unique --uid 1000 --gid 1000 --no-create-home consul \
 && install -d -o 1000 -g 1000 /tribune /tribune/config /tribune/secrets /tribune/invitations /consul /consul/config \
 && install -d -o 1000 -g 1000 -m 1777 /tribune/data /consul/data \
 && ln -s /usr/lib/tribune/tribune.js /usr/bin/tribune \
 && ln -s tribune /usr/bin/consul
COPY --from=program /scripts /usr/local/bin
COPY --from=program /usr/lib/tribune /usr/lib/tribune
# By number, so that Kubernetes can see that it is not root.
USER 1000:1000
WORKDIR /tribune
HEALTHCHECK --interval=10s --timeout=10s --start-period=30s CMD ["healthcheck.js"]
ARG VERSION=0.0.0
ARG REVISION=
ARG CREATED=
LABEL org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.created="${CREATED}"

FROM base AS gossip
LABEL org.opencontainers.image.title="tribune/gossip"
ENV TRIBUNE_ADMIN_ADDRESS=0.0.0.0:8312
EXPOSE 8301 8301/udp 8311 8312
ENTRYPOINT ["init.sh", "/usr/lib/tribune/gossip.js"]

FROM base AS raft-core
LABEL org.opencontainers.image.title="tribune/raft-core"
ENV TRIBUNE_ADMIN_ADDRESS=0.0.0.0:8310
VOLUME /tribune/data
EXPOSE 8300 8310
ENTRYPOINT ["init.sh", "/usr/lib/tribune/raft-core.js"]

FROM base AS health-runner
LABEL org.opencontainers.image.title="tribune/health-runner"
ENV TRIBUNE_ADMIN_ADDRESS=0.0.0.0:8322
EXPOSE 8321 8322
ENTRYPOINT ["init.sh", "/usr/lib/tribune/health-runner.js"]

FROM base AS catalog-api
LABEL org.opencontainers.image.title="tribune/catalog-api"
ENV TRIBUNE_ADMIN_ADDRESS=0.0.0.0:8503
EXPOSE 8500 8502 8503
ENTRYPOINT ["init.sh", "/usr/lib/tribune/catalog-api.js"]

FROM base AS dns-gateway
LABEL org.opencontainers.image.title="tribune/dns-gateway"
ENV TRIBUNE_DNS_ADDRESS=0.0.0.0:8600 TRIBUNE_ADMIN_ADDRESS=0.0.0.0:8601
EXPOSE 8600 8600/udp 8601
ENTRYPOINT ["init.sh", "/usr/lib/tribune/dns-gateway.js"]

# Last, so that it is what `docker build` makes without a target.
FROM base AS agent
LABEL org.opencontainers.image.title="tribune/agent"
ENV TRIBUNE_ADMIN_SOCKET=/dev/shm/tribune-admin.sock
VOLUME /consul/data
EXPOSE 8300 8301 8301/udp 8302 8302/udp 8500 8502 8600 8600/udp
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["agent", "-dev", "-client", "0.0.0.0"]
