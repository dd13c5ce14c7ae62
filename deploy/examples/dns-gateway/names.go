package main

import (
	"context"
	"encoding/hex"
	"errors"
	"log"
	"math/rand/v2"
	"net/netip"
	"regexp"
	"strings"

	"github.com/miekg/dns"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

var (
	errNoName   = errors.New("the name does not exist")
	errOptional = errors.New("the name needs an optional part of the contract")

	// These match a name without its domain: SUBJECT.KIND.[DATACENTER.[dc.]], and what such a name ends with.
	coreName   = regexp.MustCompile(`^(.+)\.(service|node|addr)\.(?:([^.]+)\.(?:dc\.)?)?$`)
	parentName = regexp.MustCompile(`^((_[^.]+\.)?(service|node|addr)\.)?([^.]+\.(dc\.)?)?$`)
	// These match the subject of a service: _SERVICE._TAG, and [TAG.]SERVICE.
	rfc2782 = regexp.MustCompile(`^_([^.]+)\._(?:tcp|([^.]+))$`)
	tagged  = regexp.MustCompile(`^(?:(.*)\.)?([^.]*)$`)
)

func respond(ctx context.Context, c catalog, query *dns.Msg) *dns.Msg {
	reply, question := new(dns.Msg).SetReply(query), query.Question[0]
	reply.Authoritative = true
	soa := []dns.RR{&dns.SOA{Hdr: dns.RR_Header{Name: domain, Rrtype: dns.TypeSOA, Class: dns.ClassINET},
		Ns: "ns." + domain, Mbox: "hostmaster." + domain}}
	name := strings.TrimSuffix(strings.ToLower(question.Name), domain)
	var err error
	if !isParent(name) {
		reply.Answer, err = answer(ctx, c, name, question)
	} else if name == "" && question.Qtype == dns.TypeSOA {
		reply.Answer = soa
	}
	switch {
	case err == errNoName || status.Code(err) == codes.NotFound: // NotFound means an unknown datacenter.
		reply.Rcode, reply.Ns = dns.RcodeNameError, soa
	case err != nil: // The gateway cannot know, so the resolver must ask another one.
		log.Printf("%s: %v", question.Name, err)
		reply.Rcode = dns.RcodeServerFailure
	case len(reply.Answer) == 0:
		reply.Ns = soa
	}
	return reply
}

// isParent tells dc1 and _tcp.service, which only have names below them, from a service that is called node.
func isParent(name string) bool {
	return parentName.MatchString(name) && (strings.HasPrefix(name, "_") || !coreName.MatchString(name))
}

func answer(ctx context.Context, c catalog, name string, question dns.Question) (records []dns.RR, err error) {
	match := coreName.FindStringSubmatch(name)
	if match == nil {
		return nil, errOptional
	}
	subject, kind, datacenter := match[1], match[2], match[3]
	if kind == "node" && question.Qtype == dns.TypeTXT {
		return nil, errOptional
	}
	targets, err := lookUp(ctx, c, subject, kind, datacenter)
	if err == nil && len(targets) == 0 {
		if err = c.ready(ctx); err == nil {
			err = errNoName
		}
	}
	header := dns.RR_Header{Name: question.Name, Rrtype: question.Qtype, Class: dns.ClassINET}
	for _, i := range rand.Perm(len(targets)) {
		ip, _ := netip.ParseAddr(targets[i].address)
		switch {
		case !ip.IsValid(): // A host name needs a CNAME record.
			return nil, errOptional
		case question.Qtype == dns.TypeA && ip.Is4():
			records = append(records, &dns.A{Hdr: header, A: ip.AsSlice()})
		case question.Qtype == dns.TypeAAAA && ip.Is6():
			records = append(records, &dns.AAAA{Hdr: header, AAAA: ip.AsSlice()})
		case question.Qtype == dns.TypeSRV && kind == "service":
			records = append(records, &dns.SRV{Hdr: header, Priority: 1, Weight: uint16(targets[i].weight),
				Port: uint16(targets[i].port), Target: hex.EncodeToString(ip.AsSlice()) + ".addr." + domain})
		}
	}
	return dns.Dedup(records, nil), err
}

func lookUp(ctx context.Context, c catalog, subject, kind, datacenter string) ([]target, error) {
	switch kind {
	case "node":
		return c.node(ctx, subject, datacenter)
	case "addr": // The name contains the address: 0a000005 is 10.0.0.5.
		bytes, err := hex.DecodeString(subject)
		if ip, ok := netip.AddrFromSlice(bytes); ok && err == nil {
			return []target{{address: ip.String()}}, nil
		}
		return nil, errNoName
	}
	if match := rfc2782.FindStringSubmatch(subject); match != nil {
		return c.service(ctx, match[1], match[2], datacenter)
	}
	match := tagged.FindStringSubmatch(subject)
	return c.service(ctx, match[2], match[1], datacenter)
}
