import type { Answer as DnsRecord } from 'dns-packet';
import type { Clients } from '../../clients';
import type { Agent } from '../../deployment';
import { CATALOG } from '../../workloads/subjects';
import type { Answer, Found, InstanceReader, Selection } from '../model';

/** One way to ask for instances. It only translates the response, which the one checker then judges. */
export interface Query extends Omit<InstanceReader, 'agent'> {
  ask(clients: Clients, agent: Agent, token: string): Promise<Answer>;
}

export interface HealthRow {
  readonly Service: { readonly Address: string };
  readonly Checks: readonly { readonly Status: string }[];
}

export interface GrpcInstance {
  readonly service: { readonly id: string; readonly address: string };
  readonly status: string;
}

export const foundIn = (rows: readonly HealthRow[]): Found[] =>
  rows.map(({ Service }) => ({ address: Service.Address }));

const usableIn = (rows: readonly HealthRow[]): Found[] =>
  foundIn(rows.filter(({ Checks }) => Checks.every(({ Status }) => Status !== 'critical')));

export function overHttp<T>(service: string, selection: Selection, path: string, read: (body: T) => Found[]): Query[] {
  return ['', '&stale', '&cached'].map((mode) => ({
    ...{ via: `HTTP ${path}${mode}`, services: [service], selection, consistency: mode ? 'stored' : 'default' },
    async ask(clients, agent, token) {
      const { status, text } = await clients.http(agent, { path: path + mode, token });
      return status === 200 ? read(JSON.parse(text) as T) : `${status} ${text}`;
    },
  }));
}

export function httpQueries(service: string, namespace: string): Query[] {
  const ns = `ns=${namespace}`;
  return [
    ...overHttp(service, 'passing', `/health/service/${service}?passing`, foundIn),
    ...overHttp(service, 'usable', `/health/service/${service}?${ns}`, usableIn),
    ...overHttp(service, 'registered', `/catalog/service/${service}?${ns}`, (rows: { ServiceAddress: string }[]) =>
      rows.map(({ ServiceAddress }) => ({ address: ServiceAddress })),
    ),
    ...overHttp(service, 'registered', `/catalog/services?${ns}`, (tags: Record<string, string[]>) =>
      (tags[service] ?? []).map((address) => ({ address })),
    ),
    ...overHttp(service, 'usable', `/query/${service}/execute?limit=0`, ({ Nodes }: { Nodes: HealthRow[] }) =>
      foundIn(Nodes),
    ),
    ...overHttp(
      service,
      'passing',
      `/health/services?service=${service}&passing`,
      (all: { Instances: HealthRow[] }[]) => all.flatMap(({ Instances }) => foundIn(Instances)),
    ),
  ];
}

export function overGrpc(service: string, selection: Selection, method: string, fields: object): Query[] {
  return ['LINEARIZABLE', 'STALE'].map((mode) => ({
    ...{ via: `gRPC ${method} ${service} ${mode}`, services: [service], selection },
    consistency: mode === 'STALE' ? 'stale' : 'default',
    async ask(clients, agent, token) {
      const call = { service: CATALOG, method, token, request: { ...fields, consistency: mode } } as const;
      const { code, text, response } = await clients.call<{ instances: GrpcInstance[]; found?: boolean }>(agent, call);
      // This is HTTP's 404, which rebuilt servers rightly give until their restore.
      if (response?.found === false) return 'the prepared query does not exist';
      return code === 0 ? response!.instances.map((one) => ({ address: one.service.address })) : `${code} ${text}`;
    },
  }));
}

export const grpcQueries = (service: string): Query[] => [
  ...overGrpc(service, 'passing', 'Instances', { service, passingOnly: true }),
  ...overGrpc(service, 'usable', 'ExecuteQuery', { query: service }),
];

/** The target of an SRV record begins with the instance's address in hexadecimal. */
function foundInRecord(record: DnsRecord): Found[] {
  if (record.type === 'A') return [{ address: record.data }];
  if (record.type !== 'SRV') return [];
  return [{ address: Buffer.from(record.data.target.slice(0, 8), 'hex').join('.'), weight: record.data.weight }];
}

export const overDns = (service: string, type: 'A' | 'SRV', name: string): Query => ({
  ...{ via: `DNS ${type} ${name}`, services: [service], selection: 'usable', consistency: 'stored' },
  async ask(clients, agent) {
    const { code, records } = await clients.lookUp(agent, { type, name }, true);
    return code === 'NOERROR' || code === 'NXDOMAIN' ? records.flatMap(foundInRecord) : code;
  },
});

export const serviceDomainOf = (namespace: string): string => `service${namespace && `.${namespace}.ns`}.consul`;

export const dnsQueries = (service: string, namespace: string): Query[] => [
  overDns(service, 'A', `${service}.${serviceDomainOf(namespace)}`),
  overDns(service, 'SRV', `${service}.${serviceDomainOf(namespace)}`),
  overDns(service, 'A', `${service}.query.consul`),
];
