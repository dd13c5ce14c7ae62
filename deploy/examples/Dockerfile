# In the project's folder: docker build -f deploy/examples/Dockerfile --target dns-gateway -t examples/dns-gateway .
FROM golang:1.27 AS build
RUN apt-get update && apt-get install -y --no-install-recommends protobuf-compiler
WORKDIR /src/deploy/examples
COPY deploy/examples/go.* ./
RUN go mod download
COPY proto /src/proto
COPY deploy/examples ./
RUN go generate && CGO_ENABLED=0 go build -o /bin/ ./dns-gateway ./balancer

FROM scratch AS dns-gateway
COPY --from=build /bin/dns-gateway /
ENV TRIBUNE_DNS_ADDRESS=:8600 TRIBUNE_ADMIN_ADDRESS=:8601
USER 1000:1000
ENTRYPOINT ["/dns-gateway"]

FROM scratch AS balancer
COPY --from=build /bin/balancer /
ENV LISTEN_ADDRESS=:8080
USER 1000:1000
ENTRYPOINT ["/balancer"]
