import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { eventually, freePort } from '@tribune/testkit';
import { debianProgram, RunningClient } from '../../../src/client-program';
import { blockAfter, listen, nextNumber, register, type TokenUser } from './token-user';

const NO_SERVICES = /^discovery found 0$/m;

/** Returns the guide's jobs for services, and one for the agent's own metrics. */
function configurationOf(address: string, tokenFile: string): string {
  const services = blockAfter('monitor', '## Your services in Prometheus')
    .replace(/^rule_files.*/, 'global: { scrape_interval: 1s }')
    .replace(/refresh_interval: \w+/, 'refresh_interval: 1s')
    .replaceAll('127.0.0.1:8500', address)
    .replaceAll('/etc/prometheus/tribune.token', tokenFile);
  const authorization = { credentials_file: tokenFile };
  return `${services}  - ${JSON.stringify({ job_name: 'tribune', authorization, static_configs: [{ targets: [address] }] })}\n`;
}

export const prometheus: TokenUser = {
  heading: 'Prometheus',
  needs: ['prometheus', 'apt-get'],
  node: 'monitor-1',
  symptoms: { 'agent_prefix ""': /^tribune: .*403/m, 'service_prefix ""': NO_SERVICES, 'node_prefix ""': NO_SERVICES },
  async start({ agent, folder, tokenFile }) {
    const application = createServer((_, response) => response.end('orders_total 1\n'));
    const [Port, port] = [await listen(application), await freePort()];
    await register(agent, { Service: 'orders', Port, Tags: ['prometheus'] });
    writeFileSync(join(folder, 'prometheus.yml'), configurationOf(`127.0.0.1:${agent.ports.http}`, tokenFile));
    const flags = [
      '--config.file=prometheus.yml',
      '--storage.tsdb.path=tsdb',
      `--web.listen-address=127.0.0.1:${port}`,
    ];
    const environment = await debianProgram('prometheus');
    const program = new RunningClient('prometheus', flags, { cwd: folder, environment });
    const get = async (path: string): Promise<string> => (await fetch(`http://127.0.0.1:${port}${path}`)).text();
    const rows = async (query: string): Promise<number> =>
      JSON.parse(await get(`/api/v1/query?query=${encodeURIComponent(query)}`)).data.result.length;
    return {
      async works() {
        const Service = `orders-${nextNumber()}`;
        await register(agent, { Service, Port, Tags: ['prometheus'] });
        const scraped = [`orders_total{job="${Service}"}`, `tribune_service_instances{service="${Service}"}`];
        for (const query of [...scraped, 'up{job="tribune"}'])
          await eventually(query, async () => (await rows(query)) > 0);
        expect(await rows('min_over_time(up[1h]) == 0')).toBe(0);
      },
      takeToken: () => undefined,
      async report() {
        const metrics = await get('/metrics');
        const refreshes = /^prometheus_sd_refresh_duration_seconds_count\{mechanism="http"\} (\d+)/m.exec(metrics)?.[1];
        const found = /^prometheus_sd_discovered_targets\{config="services".* (\d+)$/m.exec(metrics)?.[1];
        const { activeTargets } = JSON.parse(await get('/api/v1/targets')).data;
        const errors = activeTargets.map(({ scrapePool, lastError }) => `${scrapePool}: ${lastError}`);
        // Prometheus passes on what it has found only every five seconds.
        return [Number(refreshes) > 7 ? `discovery found ${found}` : '', ...errors, program.output].join('\n');
      },
      async stop() {
        await program.stop();
        application.close();
      },
    };
  },
};
