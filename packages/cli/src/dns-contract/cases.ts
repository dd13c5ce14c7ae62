/** A gateway must implement `core`, and may answer the names of the other parts with SERVFAIL. */
export const PARTS = ['core', 'aliases', 'metadata', 'reverse', 'ports', 'queries', 'mesh', 'tenants'] as const;
export type Part = (typeof PARTS)[number];

export type RecordType = 'A' | 'AAAA' | 'SRV' | 'TXT' | 'PTR' | 'MX' | 'SOA';

/**
 * The data of the answer's records, in any order. That of an SRV record is its weight, its port, and the address of its target.
 * A `*` stands for any text.
 */
export type Expected = 'NXDOMAIN' | 'SERVFAIL' | readonly string[];

export interface CaseOptions {
  readonly tcp?: boolean;
  readonly edns?: { readonly size: number };
  /** The most bytes of a response over UDP. @default 512 */
  readonly maxSize?: number;
  /** The gateway may pick some of the records. */
  readonly pick?: boolean;
  /** A setting of the gateway decides whether the answer also has these records. */
  readonly optional?: readonly string[];
}

/** In names and records, `@` stands for the prefix of a run. */
export type Case = readonly [title: string, name: string, type: RecordType, expected: Expected, options?: CaseOptions];

const FOO = ['10.10.0.1'];
const SIX = ['2001:db8::1'];
const PRIMARY = ['1 5432 10.10.0.1'];
const DB = [...PRIMARY, '1 5433 10.10.0.1'];
const MANY = Array.from({ length: 20 }, (_, at) => `10.30.0.${100 + at}`);
const MANY_SRV = MANY.map((address) => `1 7000 ${address}`);
const EDNS = { pick: true, edns: { size: 1024 }, maxSize: 1024 };

const NODES: readonly Case[] = [
  ['node A', '@foo.node.consul', 'A', FOO],
  ['node AAAA', '@six.node.consul', 'AAAA', SIX],
  ['node AAAA of an IPv4 node', '@foo.node.consul', 'AAAA', []],
  ['node with datacenter', '@foo.node.dc1.consul', 'A', FOO],
  ['node in upper case', '@FOO.NODE.CONSUL', 'A', FOO],
  ['node registered in mixed case', '@mixed.node.consul', 'A', ['10.10.0.3']],
  ['node with a dot', '@foo.bar.node.consul', 'A', ['10.10.0.2']],
  ['unhealthy node', '@h4.node.consul', 'A', ['10.11.0.4']],
  ['unknown node', '@nobody.node.consul', 'A', 'NXDOMAIN'],
];

const SERVICES: readonly Case[] = [
  ['service A', '@db.service.consul', 'A', FOO],
  ['service SRV', '@db.service.consul', 'SRV', DB],
  ['service MX', '@db.service.consul', 'MX', []],
  ['service AAAA of an IPv4 service', '@db.service.consul', 'AAAA', []],
  ['service with datacenter', '@db.service.dc1.consul', 'SRV', DB],
  ['service with a named datacenter', '@db.service.dc1.dc.consul', 'SRV', DB],
  ['service with unknown datacenter', '@db.service.@dc9.consul', 'A', 'NXDOMAIN'],
  ['service with a tag', 'primary.@db.service.consul', 'SRV', PRIMARY],
  ['service with a dotted tag', 'v1.master.@db.service.consul', 'SRV', PRIMARY],
  ['service with an unknown tag', 'nope.@db.service.consul', 'SRV', 'NXDOMAIN'],
  ['service in upper case', '@DB.SERVICE.CONSUL', 'SRV', DB],
  ['tag registered in mixed case', 'tagcase.@uppercase.service.consul', 'SRV', ['1 83 10.10.0.1']],
  ['unknown service', '@nothing.service.consul', 'A', 'NXDOMAIN'],
  ['rfc2782', '_@db._tcp.service.consul', 'SRV', DB],
  ['rfc2782 with a tag', '_@db._primary.service.consul', 'SRV', PRIMARY],
  ['service address A', '@addr4.service.consul', 'A', ['10.20.0.1']],
  ['service address SRV', '@addr4.service.consul', 'SRV', ['1 81 10.20.0.1']],
  ['service on an IPv6 node SRV', '@v6only.service.consul', 'SRV', ['1 1 2001:db8::1']],
  ['both families A', '@dual.service.consul', 'A', FOO],
  ['both families AAAA', '@dual.service.consul', 'AAAA', SIX],
  ['healthy instances', '@webapp.service.consul', 'SRV', ['10 80 10.11.0.1'], { optional: ['2 80 10.11.0.2'] }],
  ['no healthy instance', '@dead.service.consul', 'A', 'NXDOMAIN'],
  ['many over udp SRV', '@many.service.consul', 'SRV', MANY_SRV, { pick: true }],
  ['many with edns 1024', '@many.service.consul', 'A', MANY, EDNS],
  ['many over tcp SRV', '@many.service.consul', 'SRV', MANY_SRV, { tcp: true }],
];

const ZONE: readonly Case[] = [
  ['addr IPv4 with datacenter', '0a0a0001.addr.dc1.consul', 'A', FOO],
  ['addr IPv6', '20010db8000000000000000000000001.addr.consul', 'AAAA', SIX],
  ['SOA', 'consul', 'SOA', ['SOA']],
  ['apex A', 'consul', 'A', []],
  ['datacenter only', 'dc1.consul', 'A', []],
  ['no service name', 'service.consul', 'A', []],
  ['no node name', 'node.consul', 'A', []],
];

export const CASES: Readonly<Record<Part, readonly Case[]>> = {
  core: [...SERVICES, ...NODES, ...ZONE],
  aliases: [
    ['node with a host name A', '@named.node.consul', 'A', ['www.example.com']],
    ['service with a host name A', '@extaddr.service.consul', 'A', ['www.example.com']],
    ['service with a host name SRV', '@extaddr.service.consul', 'SRV', ['1 444 www.example.com']],
    ['alias into consul A', '@alias1.service.consul', 'A', ['@addr4.service.consul', '10.20.0.1']],
  ],
  metadata: [['node metadata', '@racked.node.consul', 'TXT', ['rack=r1']]],
  // The node of a concurrent run has the same address.
  reverse: [['node by address', '77.0.10.10.in-addr.arpa', 'PTR', ['*reversed.node.dc1.consul']]],
  ports: [
    ['port by name', '@ports.service.metrics.port.consul', 'SRV', ['1 9102 10.10.0.1']],
    ['port by unknown name', '@ports.service.nope.port.consul', 'SRV', 'NXDOMAIN'],
  ],
  queries: [
    ['query A', '@q-db.query.consul', 'A', FOO],
    ['query with a tag SRV', '@q-tag.query.consul', 'SRV', PRIMARY],
    ['unknown query', '@q-unknown.query.consul', 'A', 'NXDOMAIN'],
  ],
  mesh: [
    ['connect with a named datacenter', '@db.connect.dc1.dc.consul', 'SRV', ['1 20000 10.10.0.1']],
    ['virtual address', '@db.virtual.consul', 'A', ['240.*']],
  ],
  tenants: [
    ['service in a namespace', '@cart.service.@shop.ns.consul', 'A', ['10.20.0.7']],
    ['service in a partition', '@cart.service.@shop.ns.default.ap.dc1.dc.consul', 'SRV', ['1 80 10.20.0.7']],
    ['service of another namespace', '@db.service.@shop.ns.consul', 'A', 'NXDOMAIN'],
  ],
};
