package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"log"
	"os"
	"strings"
	"time"

	"examples/catalogv1"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"
)

type catalog struct{ catalogv1.CatalogClient }

// A target is an instance or a node. A node has neither a port nor a weight.
type target struct {
	address      string
	port, weight uint32
}

func connect() catalog {
	return catalog{catalogv1.NewCatalogClient(must(grpc.NewClient(env("CATALOG_ADDRESS", "127.0.0.1:8502"),
		grpc.WithTransportCredentials(transport()),
		grpc.WithPerRPCCredentials(tokenFile(env("DNS_TOKEN_FILE", os.DevNull))),
		grpc.WithDisableServiceConfig(), // Its TXT query delays the first answer where no resolver responds.
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second}),
		// By default, the delay between attempts to reconnect grows to two minutes.
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: time.Second, Multiplier: 1, MaxDelay: time.Second},
			MinConnectTimeout: 5 * time.Second,
		}))))}
}

func transport() credentials.TransportCredentials {
	caFile := env("TLS_CA_FILE", "")
	if caFile == "" {
		return insecure.NewCredentials()
	}
	config := &tls.Config{RootCAs: x509.NewCertPool(), ServerName: env("TLS_SERVER_NAME", "")}
	if !config.RootCAs.AppendCertsFromPEM(must(os.ReadFile(caFile))) {
		log.Fatalf("%s has no certificate", caFile)
	}
	if certFile := env("TLS_CERT_FILE", ""); certFile != "" {
		config.Certificates = []tls.Certificate{must(tls.LoadX509KeyPair(certFile, env("TLS_KEY_FILE", "")))}
	}
	return credentials.NewTLS(config)
}

// A tokenFile is read for each call, so a new token needs no restart.
type tokenFile string

func (tokenFile) RequireTransportSecurity() bool { return false }

func (path tokenFile) GetRequestMetadata(context.Context, ...string) (map[string]string, error) {
	token, err := os.ReadFile(string(path))
	return map[string]string{"x-consul-token": strings.TrimSpace(string(token))}, err
}

// ready looks for the servers, because a missing token makes the catalog look empty.
func (c catalog) ready(ctx context.Context) error {
	found, err := c.Instances(ctx, &catalogv1.InstancesRequest{Service: "consul", Consistency: catalogv1.Consistency_STALE})
	if err == nil && len(found.Instances) == 0 {
		return errors.New(`cannot see the service "consul": check the token in TRIBUNE_DNS_TOKEN_FILE`)
	}
	return err
}

// service returns the healthy instances. A stale read also works without a leader.
func (c catalog) service(ctx context.Context, name, tag, datacenter string) (targets []target, err error) {
	request := &catalogv1.InstancesRequest{Service: name, Datacenter: datacenter, Consistency: catalogv1.Consistency_STALE}
	if tag != "" {
		request.Tags = []string{tag}
	}
	found, err := c.Instances(ctx, request)
	for _, instance := range found.GetInstances() {
		service := instance.Service
		address := cmp.Or(service.Address, instance.Node.Address)
		if instance.Status == "passing" || service.Protected {
			targets = append(targets, target{address, service.Port, service.Weights.Passing})
		} else if instance.Status == "warning" {
			targets = append(targets, target{address, service.Port, service.Weights.Warning})
		}
	}
	return targets, err
}

func (c catalog) node(ctx context.Context, name, datacenter string) (targets []target, err error) {
	found, err := c.ListNodes(ctx, &catalogv1.ListNodesRequest{Node: name, Datacenter: datacenter, Consistency: catalogv1.Consistency_STALE})
	for _, node := range found.GetNodes() {
		targets = append(targets, target{address: node.Address})
	}
	return targets, err
}
