// Command dns-gateway implements the core of the DNS gateway contract (docs/reference/dns-gateway.md)
// with Tribune's public gRPC API. It caches nothing: each query is a call to the catalog.
package main

import (
	"cmp"
	"context"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/miekg/dns"
)

// The gateway gives up in time for the resolver to ask another one.
const timeout = 2 * time.Second

var domain = dns.CanonicalName(env("DOMAIN", "consul"))

func env(name, fallback string) string { return cmp.Or(os.Getenv("TRIBUNE_"+name), fallback) }

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	catalog := connect()
	http.HandleFunc("/readyz", func(w http.ResponseWriter, request *http.Request) {
		ctx, cancel := context.WithTimeout(request.Context(), timeout)
		defer cancel()
		if err := catalog.ready(ctx); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	go func() { log.Fatal(http.ListenAndServe(env("ADMIN_ADDRESS", "127.0.0.1:8601"), nil)) }()

	dns.HandleFunc(domain, func(w dns.ResponseWriter, query *dns.Msg) {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		reply := respond(ctx, catalog, query)
		if w.RemoteAddr().Network() == "udp" {
			reply.Truncate(dns.MinMsgSize) // The client then asks over TCP.
		} else {
			reply.Truncate(dns.MaxMsgSize)
		}
		w.WriteMsg(reply)
	})
	stop, _ := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	for _, network := range []string{"udp", "tcp"} {
		server := &dns.Server{Addr: env("DNS_ADDRESS", "127.0.0.1:8600"), Net: network}
		go func() {
			if err := server.ListenAndServe(); err != nil {
				log.Fatal(err)
			}
		}()
		defer server.Shutdown() // It waits until the queries that it has read are answered.
	}
	<-stop.Done()
}
