import { eventually } from '@tribune/testkit';
import { prints } from '../shell';
import type { Host } from './host';
import type { HostCluster } from './host-cluster';

/** The slowest rule needs five minutes of samples, and then waits for ten. */
const FIRING_MS_MAX = 20 * 60_000;

/** The shipped configuration names only the three servers. */
const FURTHER_TARGETS = '    file_sd_configs: [{ files: ["targets/*.json"] }]';

/** This is a real Prometheus on the client agent's host, with the configuration and the rules that the package has installed. */
export class Prometheus {
  private constructor(private readonly host: Host) {}

  static async start(cluster: HostCluster): Promise<Prometheus> {
    const { web } = cluster;
    await web.write('tribune.token', await cluster.token('metrics', 'agent_prefix "" { policy = "read" }'));
    await web.run(`cp /usr/share/doc/tribune/examples/monitoring/*.yaml .; cp /etc/tribune.d/consul-agent-ca.pem ca.pem
      promtool test rules alerts.test.yaml; echo '${FURTHER_TARGETS}' >> scrape.yaml`);
    const prometheus = new Prometheus(web);
    await prometheus.scrape('127.0.0.1:8500', { __scheme__: 'http' });
    await web.start('scrape', 'exec prometheus --config.file=scrape.yaml');
    await prints(web, `promtool query instant http://127.0.0.1:9090 'sum(up)'`, /=> 4 /);
    return prometheus;
  }

  scrape(target: string, labels: Readonly<Record<string, string>> = {}): Promise<void> {
    return this.host.write(`targets/${target}.json`, [{ targets: [target], labels }]);
  }

  /** Returns the names of the alerts in the result of a query. */
  async alerts(query = 'ALERTS{alertstate="firing"}'): Promise<readonly string[]> {
    const script = `curl -sSf http://127.0.0.1:9090/api/v1/query --data-urlencode "query=$1" | jq '[.data.result[].metric.alertname] | unique'`;
    return JSON.parse(await this.host.run(script, query)) as string[];
  }

  /** Waits until each of these alerts has been seen firing. */
  async fires(...names: readonly string[]): Promise<void> {
    const silent = new Set(names);
    const haveFired = async (): Promise<boolean> => {
      for (const name of await this.alerts()) silent.delete(name);
      return silent.size === 0;
    };
    await eventually('the alerts', haveFired, {
      timeoutMs: FIRING_MS_MAX,
      pauseMs: 15_000,
      details: () => `silent: ${[...silent].join(', ')}`,
    });
  }
}
