import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseGoDuration } from '@tribune/http-api';
import type { JsonObject } from '@tribune/model';
import type { CatalogRegistration } from '@tribune/protocol';
import { dnsSettingsDefaults, type DnsSettings } from './options';
import {
  ask,
  check,
  nodeRegistration,
  registration,
  startGateway,
  type Asked,
  type Reply,
  type TestGateway,
} from './testing';

/** An agent's configuration, registrations as Consul's HTTP API takes them, and what its DNS then said. */
interface Vectors {
  readonly agent: { readonly alt_domain?: string; readonly dns_config: Readonly<Record<string, unknown>> };
  readonly registrations: readonly ConsulRegistration[];
  readonly cases: readonly Recorded[];
}
type Recorded = Asked & Flags & Partial<Sections> & { readonly counts?: readonly number[] };
type Flags = Pick<Reply, 'rcode' | 'aa' | 'tc' | 'rd' | 'ra' | 'optSize'>;
type Sections = Pick<Reply, 'answer' | 'authority' | 'additional'>;

interface ConsulRegistration {
  readonly Node: string;
  readonly Address: string;
  readonly NodeMeta?: Record<string, string>;
  readonly TaggedAddresses?: Record<string, string>;
  readonly SkipNodeUpdate?: boolean;
  readonly Service?: {
    readonly ID: string;
    readonly Service: string;
    readonly Port: number;
    readonly Address?: string;
    readonly TaggedAddresses?: Record<string, { readonly Address: string; readonly Port: number }>;
    readonly Tags?: readonly string[];
    readonly Weights?: { readonly Passing: number; readonly Warning: number };
    readonly Proxy?: JsonObject;
    readonly Connect?: { readonly Native: boolean };
  };
  readonly Checks?: readonly { readonly CheckID: string; readonly Status: string; readonly ServiceID?: string }[];
}

function fromConsul(given: ConsulRegistration): CatalogRegistration {
  const { Node, Address, NodeMeta, TaggedAddresses, SkipNodeUpdate = false, Service, Checks = [] } = given;
  const checks = Checks.map(({ CheckID, Status, ServiceID = '' }) =>
    check(Node, CheckID, Status, ServiceID, Service?.Service ?? ''),
  );
  if (!Service) return { ...nodeRegistration(Node, Address, NodeMeta, TaggedAddresses), checks };
  const tagged = Object.entries(Service.TaggedAddresses ?? {});
  const made = registration(Service.Service, {
    node: Node,
    nodeAddress: Address,
    ...(NodeMeta ? { nodeMeta: NodeMeta } : {}),
    ...(TaggedAddresses ? { nodeTaggedAddresses: TaggedAddresses } : {}),
    id: Service.ID,
    port: Service.Port,
    tags: Service.Tags ?? [],
    address: Service.Address ?? '',
    taggedAddresses: Object.fromEntries(tagged.map(([tag, one]) => [tag, { address: one.Address, port: one.Port }])),
    ...(Service.Weights ? { weights: { passing: Service.Weights.Passing, warning: Service.Weights.Warning } } : {}),
    ...(Service.Proxy ? { proxyFor: String(Service.Proxy.DestinationServiceName) } : {}),
  });
  const service = { ...made.service!, connectNative: Service.Connect?.Native ?? false };
  return { ...made, skipNodeUpdate: SkipNodeUpdate, service, checks };
}

function settingsOf(config: Vectors['agent']['dns_config']): Partial<DnsSettings> {
  const seconds = (text: unknown): number => parseGoDuration(String(text))! / 1e9;
  const ttls = Object.entries((config.service_ttl as Record<string, string> | undefined) ?? {});
  return {
    nodeTtl: seconds(config.node_ttl ?? '0s'),
    serviceTtl: Object.fromEntries(ttls.map(([service, ttl]) => [service, seconds(ttl)])),
    udpAnswerLimit: Number(config.udp_answer_limit ?? dnsSettingsDefaults.udpAnswerLimit),
    aRecordLimit: Number(config.a_record_limit ?? 0),
    enableTruncate: config.enable_truncate === true,
    disableCompression: config.disable_compression === true,
    enableAdditionalNodeMetaTxt: config.enable_additional_node_meta_txt !== false,
  };
}

const SOA = 'consul. 0 SOA ns.consul. hostmaster.consul. NOW 3600 600 86400 0';

/** Where we mean to differ: docs/reference/compatibility.md says why. */
const EXISTS = { rcode: 'NOERROR' };
const DIFFERENCES: Readonly<Record<string, Partial<Sections & Pick<Flags, 'rcode'>>>> = {
  'consul A': EXISTS,
  'consul ANY': EXISTS,
  'service.consul A': EXISTS,
  'node.consul A': EXISTS,
  'addr.consul A': EXISTS,
  '_tcp.service.consul SRV': EXISTS,
  '_web._tcp.consul A': EXISTS,
  '0.10.in-addr.arpa PTR': EXISTS,
  'WEB.service.Consul SRV': {
    answer: [
      'WEB.service.Consul. 0 SRV 1 2 81 n2.node.dc1.consul.',
      'WEB.service.Consul. 0 SRV 1 5 80 n1.node.dc1.consul.',
    ],
    additional: ['n1.node.dc1.consul. 0 A 10.0.0.1', 'n2.node.dc1.consul. 0 A 10.0.0.2'],
  },
  '0A00000F.addr.consul A': { answer: ['0A00000F.addr.consul. 3 A 10.0.0.15'] },
  '0A00000F.ADDR.CONSUL A': { answer: ['0A00000F.ADDR.CONSUL. 3 A 10.0.0.15'] },
  'oddtags.node.consul A': { answer: ['oddtags.node.consul. 3 CNAME four.example.com.'] },
  'intoconsul.node.consul AAAA': { answer: ['intoconsul.node.consul. 3 CNAME n1.node.consul.'] },
};

function expected(recorded: Recorded): Flags & Sections {
  const { answer = [], authority = [], additional = [] } = recorded;
  const isNoData = recorded.rcode === 'NOERROR' && answer.length === 0;
  const sections = { answer, authority: isNoData ? [SOA] : authority, additional };
  return { ...flagsOf({ ...recorded, ...optOf(recorded) }), ...sections, ...DIFFERENCES[nameOf(recorded)] };
}

/** Consul leaves the OPT record out of trimmed responses. */
const optOf = ({ edns }: Asked): Pick<Reply, 'optSize'> => (edns === undefined ? {} : { optSize: edns });
const flagsOf = ({ rcode, aa, tc, rd, ra, optSize }: Flags): Flags => ({ rcode, aa, tc, rd, ra, optSize });

function nameOf({ name, type, edns, tcp, norecurse }: Asked): string {
  return [name, type, edns && `edns ${edns}`, tcp && 'tcp', norecurse && 'norecurse'].filter(Boolean).join(' ');
}

describe.each([
  ['consul-1.22', 'full'],
  ['consul-1.22', 'on-demand'],
  ['consul-1.22-limits', 'full'],
  ['consul-1.22-uncompressed', 'full'],
] as const)('answers recorded in %s.json, catalog scope %s', (file, catalogScope) => {
  const vectors = JSON.parse(readFileSync(join(__dirname, `../test/vectors/${file}.json`), 'utf8')) as Vectors;
  let test: TestGateway;

  beforeAll(async () => {
    const { alt_domain: altDomain = '', dns_config: config } = vectors.agent;
    test = await startGateway({ options: { altDomain, catalogScope }, settings: settingsOf(config) });
    await test.catalog.register(registration('consul', { node: 'alpha', nodeAddress: '127.0.0.1', port: 8300 }));
    for (const each of vectors.registrations) await test.catalog.register(fromConsul(each));
    // The streams bring what was registered before the question; PTR of a service address waits for both.
    await ask(test.gateway.port, { name: 'wordy.node.consul', type: 'A' });
  });
  afterAll(() => test.stop());

  const cases = vectors.cases.map((each) => [nameOf(each), each] as const);
  it.each(cases)('%s', async (_name, recorded) => {
    const { bytes, answer, authority, additional, ...flags } = await ask(test.gateway.port, recorded);
    if (!recorded.counts) {
      expect({ ...flags, answer, authority, additional }).toEqual(expected(recorded));
      return;
    }
    expect(flags).toEqual({ ...flagsOf(recorded), ...optOf(recorded) });
    expect(bytes.length).toBeLessThanOrEqual(recorded.tcp ? 65_535 : Math.max(recorded.edns ?? 0, 512));
    // The OPT record that Consul leaves out may take the place of one answer.
    const [answers = 0, , additionals = 0] = recorded.counts;
    expect(answer.length).toBeGreaterThanOrEqual(answers - (recorded.edns ? 1 : 0));
    expect(answer.length).toBeLessThanOrEqual(answers + 1);
    expect(Math.abs(additional.length - additionals)).toBeLessThanOrEqual(1);
  });
});
