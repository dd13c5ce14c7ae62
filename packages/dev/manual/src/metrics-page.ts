import { CONSUL_METRICS } from '@tribune/telemetry';
import { code, groupBy, page, prose, sentence, table } from './markdown';

const INTRODUCTION = `Every agent serves these metrics at \`/metrics\` in Prometheus's format, together with the standard \`process_*\` ones. Those of Raft exist only on servers, and those of the replica on client agents and workers. [Monitoring](../guides/monitor.md) says which to alert on.`;

const CONSUL_INTRODUCTION = `These names work in dashboards for Consul, with [a few differences](compatibility.md#metrics). They also appear in \`/v1/agent/metrics\`, statsd, statsite and DogStatsD. Prometheus gets underscores instead of dots, and a summary for each sample. Durations are in milliseconds.`;

/** @param exposition has the responses of a server and a client agent to `GET /metrics`. */
export function metricsPage(exposition: string): string {
  const declared = [...exposition.matchAll(/^# HELP (tribune_\w+) (.*)\n# TYPE \S+ (\w+)/gm)];
  const own = groupBy(declared, ([, name]) => name!).map(([name, [first]]) => [
    code(name),
    first![3]!,
    sentence(prose(first![2]!)),
  ]);
  const consul = groupBy(CONSUL_METRICS, ({ name }) => name).map(([name, [first]]) => [
    code(`consul.${name}`),
    first!.type,
    sentence(prose(first!.help)),
  ]);
  const head = ['name', 'type', 'meaning'];
  return page('Metrics', [
    INTRODUCTION,
    "## Tribune's names",
    table(head, own.sort(byName)),
    "## Consul's names",
    CONSUL_INTRODUCTION,
    table(head, consul.sort(byName)),
  ]);
}

const byName = ([a]: readonly string[], [b]: readonly string[]): number => (a! < b! ? -1 : 1);
