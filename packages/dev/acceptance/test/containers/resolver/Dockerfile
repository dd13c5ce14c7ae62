# A resolver and a program that measures it, for the test of an upgrade of DNS gateways.
FROM node:26-bookworm-slim
RUN apt-get update && apt-get install --yes --no-install-recommends dnsperf unbound
