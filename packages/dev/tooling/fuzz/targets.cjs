// The parsers that are fuzzed. `covers` lists the directories whose coverage guides the search. `load` gets a function that judges
// an error which the parser reports instead of throwing it.
const { join } = require('node:path');

const from = (path) => require(join(__dirname, '../../..', path.replace(/^(lib\/)?[^/]+/, '$&/dist')));
const drain = (steps) => Array.from(steps);

const ADDRESS = { host: '10.0.0.1', port: 8301 };
const SOURCE = { name: 'a', ...ADDRESS };
const MEMBER = {
  ...ADDRESS,
  incarnation: 5,
  meta: Buffer.from('\xff\x81\xa4role\xa4node', 'latin1'),
  versions: [1, 5, 2, 2, 5, 4],
};

function hcl() {
  const { parseHcl } = from('lib/formats/hcl/parse-hcl');
  const { parseRules } = from('lib/acl/rules/parse-rules');
  return {
    parse: (input) => [parseHcl, parseRules].map((parse) => parse(String(input))),
    seeds: () => [
      'service {\n name = "web" # a\n port = 0x50\n tags = ["a", "b\\u00e4\\n",]\n check = { ttl = "1s", x = -1.5e3 } /* b */ }',
      'a "b" c { d = <<-END\n  text ${x["y"]}\n  END\n e = [{ f = true }, [1]] }',
      'namespace_prefix "" { key "a" { policy = "read" } service "b" { policy = "write" intentions = "deny" } } acl = "write"',
    ],
  };
}

function filter() {
  const { selectorsOf, serviceNodeRecord } = from('lib/http-api/index');
  const { compileFilter } = from('catalog-api/core/queries/filter/filter');
  const selectors = selectorsOf(serviceNodeRecord);
  const row = { Node: 'a', ServiceTags: ['b'], ServicePort: 80, ServiceMeta: { c: 'd' }, NodeMeta: null };
  return {
    parse: (input) => compileFilter(String(input), selectors)(row),
    seeds: () => [
      'Node == "a" and not (ServicePort != 80 or "b" in ServiceTags)',
      'ServiceMeta["c"] matches `^d.*$` or NodeMeta is not empty or "c" not in ServiceTags and Node contains "\\u0064"',
      'ServiceProxy.Upstreams.DestinationName == db or ServiceEnableTagOverride == true',
    ],
  };
}

function template() {
  const { parseInterpolation } = from('lib/formats/interpolation/interpolation');
  const scope = { variables: new Map([['name.full', 'web-1']]), match: (group) => ['web-1', 'web'][group] ?? '' };
  return {
    parse: (input) => parseInterpolation(String(input))(scope),
    seeds: () => [
      '$${a} ${name.full}-${match(1)}',
      '${match(2) != "" && !false ? "a${1 + 2 * -3 % 5}\\n" : 4 / (2 - 1) <= 7}',
    ],
  };
}

function dns() {
  const { parseQuery } = from('dns-gateway/wire/query');
  const { readAddressRecords } = from('dns-gateway/wire/response');
  const question = `${Buffer.from('\x03web\x07service\x06consul\0').toString('hex')}00010001`;
  const edns = '000029100000000000' + '000b00080007000118000a0000';
  const answers = 'c00c00050001000000050004016ec010' + 'c00c000100010000000500040a000001';
  return {
    parse: (input) => [parseQuery(input), readAddressRecords(input)],
    seeds: () =>
      [`000101000001000000000001${question}${edns}`, `000181800001000200000000${question}${answers}`].map((hex) =>
        Buffer.from(hex, 'hex'),
      ),
  };
}

function msgpack() {
  const { MsgpackWriter, unpackAt } = from('lib/formats/message-pack/index');
  return {
    parse: (input) => unpackAt(input, 0),
    seeds: () => [
      new MsgpackWriter()
        .map(2)
        .raw('a')
        .array(3)
        .integer(2 ** 40)
        .flag(true)
        .raw('x'.repeat(40))
        .raw('b')
        .map(0)
        .finish(),
      Buffer.from('94c0cb3ff8000000000000d1ff00c40161', 'hex'),
    ],
  };
}

/** The first byte of an input selects the decoder. */
function gossip(judge) {
  const { PacketCodec } = from('gossip/transport/codec/packet-codec');
  const stream = from('gossip/transport/codec/stream-codec');
  const serf = from('gossip/serf/serf-codec');
  const codec = new PacketCodec({ label: '', verifyIncoming: true, verifyOutgoing: true, defaultPort: 8301 });
  const decoders = [
    (bytes) => codec.decode(bytes, judge),
    (bytes) => [new stream.StreamFraming().complete(bytes), drain(stream.decodeExchange(bytes, 8301))],
    serf.decodeSerf,
    serf.decodeSerfState,
    from('gossip/serf/tags-codec').decodeTags,
    from('gossip/serf/coordinates/coordinate-cache').decodeAckPayload,
    from('gossip/serf/key-operations').decodeKeyAnswer,
  ];
  const event = { name: 'deploy', payload: Buffer.from('x') };
  const query = { kind: 'query', ltime: 1, id: 2, source: SOURCE, relayFactor: 1, timeoutMs: 5, ...event };
  const state = { ltime: 1, statusLtimes: new Map([['a', 1]]), leftMembers: ['b'], eventLtime: 2, queryLtime: 3 };
  const messages = [
    { kind: 'indirectPing', seqNo: 2, target: ADDRESS, node: 'c', nack: true, source: SOURCE },
    { kind: 'alive', node: 'b', ...MEMBER },
    { kind: 'suspect', incarnation: 6, node: 'b', from: 'a' },
    { kind: 'ack', seqNo: 3, payload: Buffer.from('xyz') },
  ];
  const exchange = { join: true, states: [{ name: 'a', state: 'alive', ...MEMBER }], userState: Buffer.from('s') };
  const packed = from('gossip/transport/codec/lzw').compressLzw(codec.encode(messages, false));
  const { MsgpackWriter } = from('lib/formats/message-pack/index');
  const seeds = [
    [0, codec.encode(messages, false)],
    [0, new MsgpackWriter().byte(9).map(2).raw('Algo').integer(0).raw('Buf').raw(packed).finish()],
    [1, stream.encodeExchange(exchange).next().value],
    [2, serf.encodeSerf({ kind: 'userEvent', ltime: 1, coalesce: false, ...event })],
    [2, serf.encodeSerf({ ...query, filters: [{ kind: 'tag', tag: 'role', expression: 'no.*' }] })],
    [3, serf.encodeSerfState({ ...state, events: [{ ltime: 1, events: [event] }] })],
    [4, MEMBER.meta],
  ];
  return {
    parse: (input) => decoders[input[0]]?.(input.subarray(1)),
    seeds: () => seeds.map(([decoder, bytes]) => Buffer.concat([Buffer.of(decoder), bytes])),
  };
}

/** An input is the DER of a certificate request. */
function x509() {
  const { newPrivateKey, readRequest, requestFor } = from('lib/formats/x509/index');
  const names = {
    uris: ['spiffe://a.consul/ns/default/dc/dc1/svc/web'],
    dnsNames: ['a.example'],
    ipAddresses: ['10.0.0.1', '::1'],
  };
  const label = 'CERTIFICATE REQUEST-----';
  return {
    parse: (input) => readRequest(`-----BEGIN ${label}\n${input.toString('base64')}\n-----END ${label}`),
    seeds: async () => [Buffer.from((await requestFor(newPrivateKey(), names)).replace(/-----.*-----/g, ''), 'base64')],
  };
}

/** An input is the state inside a snapshot of Consul. Its archive has checksums, which a fuzzer would never get right. */
function consulSnapshot() {
  const { consulRecords, ConsulRows } = from('lib/consul-data/index');
  const { consulArchiveOf, ENTERPRISE_RECORDS } = from('lib/consul-data/testing/index');
  const stateOf = async (record) => {
    const tar = require('node:zlib').gunzipSync(await consulArchiveOf([record]));
    const head = tar.indexOf('state.bin');
    return tar.subarray(head + 512, head + 512 + parseInt(tar.toString('latin1', head + 124, head + 136), 8));
  };
  return {
    async parse(input) {
      const rows = new ConsulRows(() => undefined);
      for await (const record of consulRecords(require('node:stream').Readable.from([input]))) await rows.add(record);
      await rows.flush();
    },
    seeds: () => Promise.all(ENTERPRISE_RECORDS.map(stateOf)),
  };
}

/** An input is an entry of Consul's Raft log, as `raft.db` has it after the byte 0, or as `wal` does after any other. */
function consulLog() {
  const { entryFromBolt, entryFromWal, peersIn, RequestReader } = from('lib/consul-data/folder/log-entry');
  const { MsgpackWriter } = from('lib/formats/message-pack/index');
  const peers = new MsgpackWriter()
    .map(1)
    .raw('Servers')
    .array(1)
    .map(2)
    .raw('ID')
    .raw('a')
    .raw('Suffrage')
    .integer(0)
    .finish();
  const entryOf = (kind, data) =>
    new MsgpackWriter().byte(0).map(3).raw('Index').integer(7).raw('Type').integer(kind).raw('Data').raw(data).finish();
  return {
    parse(input) {
      const entry = (input[0] === 0 ? entryFromBolt : entryFromWal)(input.subarray(1));
      return [peersIn(entry), new RequestReader([]).read(entry)];
    },
    seeds: () => [entryOf(5, peers), entryOf(0, Buffer.of(2, 0x80)), Buffer.from('0107010002028000', 'hex')],
  };
}

exports.TARGETS = {
  hcl: { load: hcl, covers: ['lib/formats/dist/hcl', 'lib/acl/dist/rules'] },
  filter: { load: filter, covers: ['catalog-api/dist/core/queries/filter'] },
  template: { load: template, covers: ['lib/formats/dist/interpolation'] },
  dns: { load: dns, covers: ['dns-gateway/dist/wire'] },
  msgpack: { load: msgpack, covers: ['lib/formats/dist/message-pack'] },
  gossip: { load: gossip, covers: ['gossip/dist/transport/codec', 'gossip/dist/serf'] },
  x509: { load: x509, covers: ['lib/formats/dist/x509'] },
  'consul-snapshot': {
    load: consulSnapshot,
    isAsync: true,
    covers: ['lib/consul-data/dist', 'lib/formats/dist/message-pack'],
  },
  'consul-log': { load: consulLog, covers: ['lib/consul-data/dist/folder', 'lib/formats/dist/message-pack'] },
};
