// Command dns-gateway answers A and SRV queries for NAME.service.consul from Tribune's public gRPC API alone.
package main

import (
	"cmp"
	"context"
	"encoding/hex"
	"log"
	"math/rand/v2"
	"net"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"examples/catalogv1"
	"github.com/miekg/dns"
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
	conn.Connect() // Otherwise the first query would wait for the connection.
	catalog := catalogv1.NewCatalogClient(conn)
	dns.HandleFunc("consul.", func(w dns.ResponseWriter, query *dns.Msg) {
		reply := new(dns.Msg).SetReply(query)
		reply.Authoritative = true
		reply.Answer, reply.Rcode = answer(catalog, query.Question[0])
		if w.RemoteAddr().Network() == "udp" {
			reply.Truncate(dns.MinMsgSize) // The client then asks over TCP.
		}
		w.WriteMsg(reply)
	})
	stop, _ := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	for _, network := range []string{"udp", "tcp"} {
		server := &dns.Server{Addr: cmp.Or(os.Getenv("TRIBUNE_DNS_ADDRESS"), "127.0.0.1:8600"), Net: network}
		go func() {
			if err := server.ListenAndServe(); err != nil {
				log.Fatal(err)
			}
		}()
		defer server.Shutdown() // Waits until the queries it has read are answered.
	}
	<-stop.Done()
}

func answer(catalog catalogv1.CatalogClient, question dns.Question) (records []dns.RR, rcode int) {
	name := strings.ToLower(question.Name)
	header := dns.RR_Header{Name: question.Name, Rrtype: question.Qtype, Class: question.Qclass}
	// The target of an SRV record contains the instance's address: 0a000005.addr.consul is 10.0.0.5.
	if ip, err := hex.DecodeString(strings.TrimSuffix(name, ".addr.consul.")); err == nil && len(ip) == net.IPv4len {
		if question.Qtype == dns.TypeA {
			records = append(records, &dns.A{Hdr: header, A: ip})
		}
		return records, dns.RcodeSuccess
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	found, err := catalog.Instances(ctx, &catalogv1.InstancesRequest{
		Service:     strings.TrimSuffix(name, ".service.consul."),
		PassingOnly: true,
		Consistency: catalogv1.Consistency_STALE, // Works without a leader, too.
	})
	if err != nil {
		log.Printf("%s: %v", name, err)
		return nil, dns.RcodeServerFailure // The resolver then asks another gateway.
	}
	if len(found.Instances) == 0 {
		return nil, dns.RcodeNameError
	}
	for _, i := range rand.Perm(len(found.Instances)) {
		service, node := found.Instances[i].Service, found.Instances[i].Node
		ip := net.ParseIP(cmp.Or(service.Address, node.Address)).To4()
		switch {
		case ip == nil: // An IPv6 address or a host name.
		case question.Qtype == dns.TypeA:
			records = append(records, &dns.A{Hdr: header, A: ip})
		case question.Qtype == dns.TypeSRV:
			records = append(records, &dns.SRV{Hdr: header, Priority: 1, Weight: uint16(service.Weights.Passing),
				Port: uint16(service.Port), Target: hex.EncodeToString(ip) + ".addr.consul."})
		}
	}
	return records, dns.RcodeSuccess
}
