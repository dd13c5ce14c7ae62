// Command balancer is an HTTP proxy that sends each request to the next healthy instance of a service.
package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"maps"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"examples/catalogv1"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"
)

func main() {
	conn, err := grpc.NewClient(cmp.Or(os.Getenv("TRIBUNE_CATALOG_ADDRESS"), "127.0.0.1:8502"),
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDisableServiceConfig(), // Its TXT query delays the first answer where no resolver responds.
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second}),
		// Reconnects every second; by default the delay grows to two minutes.
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.Config{BaseDelay: time.Second, MaxDelay: time.Second}}))
	if err != nil {
		log.Fatal(err)
	}
	backend := &backend{service: cmp.Or(os.Getenv("SERVICE"), "web")}
	go backend.watch(catalogv1.NewCatalogClient(conn))

	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: backend.service})
	// A connection for each request, so that each goes to the next instance.
	proxy.Transport = &http.Transport{DialContext: backend.dial, DisableKeepAlives: true}
	log.Fatal(http.ListenAndServe(cmp.Or(os.Getenv("LISTEN_ADDRESS"), "127.0.0.1:8080"), proxy))
}

type backend struct {
	service string
	healthy atomic.Value // []string: host:port of each healthy instance
	turn    atomic.Uint32
}

// dial connects to the next instance that accepts the connection.
func (b *backend) dial(ctx context.Context, network, _ string) (net.Conn, error) {
	healthy, _ := b.healthy.Load().([]string)
	err := fmt.Errorf("%s has no healthy instance", b.service)
	for range healthy {
		var conn net.Conn
		next := healthy[int(b.turn.Add(1))%len(healthy)]
		if conn, err = (&net.Dialer{Timeout: time.Second}).DialContext(ctx, network, next); err == nil {
			return conn, nil
		}
	}
	return nil, err
}

// watch keeps the instances current. While the catalog cannot be reached, the last known ones stay in use.
func (b *backend) watch(catalog catalogv1.CatalogClient) {
	for {
		events, err := catalog.Watch(context.Background(), &catalogv1.WatchRequest{Service: b.service})
		if err == nil {
			err = b.follow(events)
		}
		log.Printf("watch of %s: %v", b.service, err)
		time.Sleep(time.Second)
	}
}

// follow applies a snapshot and then every change. Both can arrive in several parts, which belong together.
func (b *backend) follow(events grpc.ServerStreamingClient[catalogv1.WatchEvent]) error {
	healthy := map[[2]string]string{} // Addresses by node and service ID.
	for inParts := false; ; {
		event, err := events.Recv()
		if err != nil {
			return err
		}
		snapshot, delta := event.GetSnapshot(), event.GetDelta()
		if snapshot != nil && !inParts {
			clear(healthy)
		}
		for _, removed := range delta.GetRemovals() {
			delete(healthy, [2]string{removed.Node, removed.ServiceId})
		}
		for _, instance := range slices.Concat(snapshot.GetInstances(), delta.GetUpserts()) {
			key := [2]string{instance.Node.Node, instance.Service.Id}
			delete(healthy, key)
			if instance.Status == "passing" {
				host := cmp.Or(instance.Service.Address, instance.Node.Address)
				healthy[key] = net.JoinHostPort(host, fmt.Sprint(instance.Service.Port))
			}
		}
		if inParts = snapshot.GetMore() || delta.GetMore(); !inParts {
			b.healthy.Store(slices.Sorted(maps.Values(healthy)))
		}
	}
}
