// Prints what Prometheus discovers in Consul: one line of JSON for each change of a service.
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/prometheus/discovery"
	"github.com/prometheus/prometheus/discovery/consul"
	"github.com/prometheus/prometheus/discovery/targetgroup"
	"go.yaml.in/yaml/v2"
)

// The argument is an element of `consul_sd_configs`, in YAML or JSON.
func main() {
	var configuration consul.SDConfig
	if err := yaml.Unmarshal([]byte(os.Args[1]), &configuration); err != nil {
		log.Fatal(err)
	}
	metrics := configuration.NewDiscovererMetrics(prometheus.NewRegistry(), nil)
	discoverer, err := configuration.NewDiscoverer(discovery.DiscovererOptions{Metrics: metrics})
	if err != nil {
		log.Fatal(err)
	}
	changes := make(chan []*targetgroup.Group)
	go discoverer.Run(context.Background(), changes)
	for groups := range changes {
		for _, group := range groups {
			line := map[string]any{"service": group.Source, "targets": group.Targets}
			if err := json.NewEncoder(os.Stdout).Encode(line); err != nil {
				log.Fatal(err)
			}
		}
	}
}
