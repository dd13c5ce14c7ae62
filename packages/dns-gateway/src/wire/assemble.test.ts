import { decode } from 'dns-packet';
import { seededRandom } from '@tribune/platform';
import { encodeAnswer, type Answer } from './answer-set';
import { assemble, type ResponseLimits, type ResponseOptions } from './assemble';
import { RCODE, TYPE } from './codes';
import { nameFromText, type Name } from './name';
import { parseQuery, type Query } from './query';
import type { RecordGroup, ResourceRecord } from './record';
import { readReply, type Reply } from '../testing/dns-client';

const name = (text: string): Name => nameFromText(text)!;
const TCP: ResponseLimits = { bytes: 65_535, answers: Infinity };
const UDP: ResponseLimits = { bytes: 512, answers: 3 };
const OPTIONS: ResponseOptions = { recursionAvailable: false, truncate: 'never', authoritative: true };
const random = seededRandom(7);

function queryFor(text: string, type: number = TYPE.A, udpSize?: number): Query {
  const tail = Buffer.from([0, type, 0, 1]);
  const opt = udpSize === undefined ? [] : [Buffer.from([0, 0, 41, udpSize >> 8, udpSize & 0xff, 0, 0, 0, 0, 0, 0])];
  const header = Buffer.from([0x12, 0x34, 1, 0, 0, 1, 0, 0, 0, 0, 0, opt.length]);
  const query = parseQuery(Buffer.concat([header, name(text), tail, ...opt]));
  if (query.kind !== 'query') throw new Error(query.reason);
  return query;
}

const answerOf = (groups: readonly RecordGroup[], more: Partial<Answer> = {}): Answer => ({
  rcode: RCODE.NOERROR,
  groups,
  fixedCount: 0,
  answersMax: 0,
  authority: [],
  additional: [],
  ...more,
});

const address = (owner: string, last: number, ttl = 5): ResourceRecord => ({
  owner: name(owner),
  ttl,
  data: { type: TYPE.A, address: Uint8Array.of(10, 0, last >> 8, last & 255) },
});

const text = (owner: string, length: number): ResourceRecord => ({
  owner: name(owner),
  ttl: 1,
  data: { type: TYPE.TXT, text: 'x'.repeat(length) },
});

function srvGroup(owner: string, i: number, target = `host-${i}.node.dc1.consul`): RecordGroup {
  const data = { type: TYPE.SRV, priority: 1, weight: i & 255, port: 8000, target: name(target) };
  return { answer: { owner: name(owner), ttl: 0, data }, additional: [address(target, i)] };
}

interface Put {
  readonly limits?: ResponseLimits;
  readonly options?: Partial<ResponseOptions>;
  readonly compress?: boolean;
  readonly udpSize?: number;
}

function put(
  question: string,
  answer: Answer,
  { limits = TCP, options = {}, compress = true, udpSize }: Put = {},
): Reply {
  const set = encodeAnswer(name(question), answer, compress);
  return readReply(
    assemble(set, queryFor(question, TYPE.A, udpSize), limits, { ...OPTIONS, ...options }, random, 1_700_000_000),
  );
}

const OWNER = 'web.service.consul';

describe('a response', () => {
  it.each([true, false])('says with compression %s what was put in', (compress) => {
    const soa: ResourceRecord = {
      owner: name('consul'),
      ttl: 9,
      data: {
        ...{ type: TYPE.SOA, server: name('ns.consul'), mailbox: name('hostmaster.consul'), serial: 1 },
        ...{ refresh: 2, retry: 3, expire: 4, minTtl: 5 },
      },
    };
    const alias: ResourceRecord = {
      owner: name(OWNER),
      ttl: 2,
      data: { type: TYPE.CNAME, target: name('db.example.com') },
    };
    const chain = [alias, address('db.example.com', 7)].map((answer) => ({ answer, additional: [] }));
    const additional = [text('n.node.consul', 600)];
    const answer = answerOf([...chain, srvGroup(OWNER, 1)], { fixedCount: 1, authority: [soa], additional });
    const reply = put(OWNER, answer, { compress });
    expect(reply.answer).toEqual([
      'db.example.com. 5 A 10.0.0.7',
      `${OWNER}. 0 SRV 1 1 8000 host-1.node.dc1.consul.`,
      `${OWNER}. 2 CNAME db.example.com.`,
    ]);
    expect(reply.authority).toEqual(['consul. 9 SOA ns.consul. hostmaster.consul. NOW 2 3 4 5']);
    expect(reply.additional).toEqual([
      'host-1.node.dc1.consul. 5 A 10.0.0.1',
      `n.node.consul. 1 TXT "${'x'.repeat(600)}"`,
    ]);
    const [authority] = decode(reply.bytes).authorities!;
    expect(authority).toMatchObject({ data: { serial: 1_700_000_000 } });
  });

  it('over UDP without EDNS holds three of a pool, and no more than 512 bytes', () => {
    const reply = put(OWNER, answerOf(Array.from({ length: 100 }, (_, i) => srvGroup(OWNER, i))), { limits: UDP });
    expect([reply.answer.length, reply.additional.length, reply.tc]).toEqual([3, 3, false]);
    expect(reply.bytes.length).toBeLessThanOrEqual(512);
  });

  it('brings every member of a pool about equally often', () => {
    const set = encodeAnswer(
      name(OWNER),
      answerOf(Array.from({ length: 20 }, (_, i) => ({ answer: address(OWNER, i), additional: [] }))),
      true,
    );
    const seen = new Map<string, number>();
    for (let i = 0; i < 4000; i++) {
      const reply = readReply(assemble(set, queryFor(OWNER), UDP, OPTIONS, random, 0));
      for (const record of reply.answer) seen.set(record, (seen.get(record) ?? 0) + 1);
    }
    const counts = [...seen.values()];
    expect(counts).toHaveLength(20);
    // 600 expected of each, standard deviation about 23.
    expect(Math.min(...counts)).toBeGreaterThan(480);
    expect(Math.max(...counts)).toBeLessThan(720);
  });

  it('takes the additional records of left-out answers along', () => {
    const groups = Array.from({ length: 30 }, (_, i) => srvGroup(OWNER, i));
    const reply = put(OWNER, answerOf(groups), { limits: { bytes: 1232, answers: Infinity }, udpSize: 1232 });
    const targets = reply.answer.map((record) => record.split(' ').at(-1));
    expect(reply.additional.map((record) => record.split(' ')[0]).sort()).toEqual(targets.sort());
    expect(reply.bytes.length).toBeLessThanOrEqual(1232);
    expect(reply.optSize).toBe(1232);
  });

  it('says that it is cut only when asked to, or when nothing fits at all', () => {
    const groups = Array.from({ length: 60 }, (_, i) => srvGroup(OWNER, i));
    expect(put(OWNER, answerOf(groups), { limits: UDP, options: { truncate: 'always' } }).tc).toBe(true);
    expect(put(OWNER, answerOf(groups.slice(0, 2)), { limits: UDP, options: { truncate: 'always' } }).tc).toBe(false);
    const options = { truncate: 'whenFull' };
    expect(put(OWNER, answerOf(groups), { limits: UDP, options }).tc).toBe(false);
    expect(put(OWNER, answerOf(groups), { limits: { bytes: 1232, answers: Infinity }, options }).tc).toBe(true);
    const huge: RecordGroup = { answer: text(OWNER, 700), additional: [] };
    expect(put(OWNER, answerOf([huge]), { limits: UDP })).toMatchObject({ tc: true, answer: [] });
  });

  it('leaves out additional records rather than the only answer', () => {
    const group = { answer: address(OWNER, 1), additional: [text('n.node.consul', 600)] };
    const reply = put(OWNER, answerOf([group]), { limits: UDP });
    expect([reply.answer.length, reply.additional.length, reply.tc]).toEqual([1, 0, false]);
  });

  it('gives metadata no room that answers need, and keeps one address for each', () => {
    const groups = Array.from({ length: 40 }, (_, i) => {
      const { answer, additional } = srvGroup(OWNER, i, `host-${10 + i}.node.dc1.consul`);
      return { answer, additional: [...additional, text(`host-${10 + i}.node.dc1.consul`, 30)] };
    });
    const limits = { bytes: 1232, answers: Infinity };
    const reply = put(OWNER, answerOf(groups), { limits, udpSize: 1232 });
    expect([reply.answer.length, reply.additional.length]).toEqual([20, 20]);
    expect(reply.additional.every((record) => record.includes(' A '))).toBe(true);
  });

  it('names the address of a common target once when it is trimmed, and says all when there is room', () => {
    const groups = Array.from({ length: 30 }, (_, i) => srvGroup(OWNER, i, 'one.node.dc1.consul'));
    const limits = { bytes: 600, answers: Infinity };
    expect(put(OWNER, answerOf(groups), { limits, udpSize: 600 }).additional).toHaveLength(1);
    expect(put(OWNER, answerOf(groups)).additional).toHaveLength(30);
  });

  it('keeps an alias first, and shuffles the addresses behind it', () => {
    const alias: ResourceRecord = { owner: name(OWNER), ttl: 0, data: { type: TYPE.CNAME, target: name('a.example') } };
    const records = [alias, ...Array.from({ length: 9 }, (_, i) => address('a.example', i))];
    const answer = answerOf(
      records.map((record) => ({ answer: record, additional: [] })),
      { fixedCount: 1 },
    );
    const replies = Array.from({ length: 50 }, () => put(OWNER, answer, { limits: UDP }));
    for (const reply of replies) expect(decode(reply.bytes).answers![0]!.type).toBe('CNAME');
    expect(new Set(replies.flatMap((reply) => reply.answer)).size).toBe(10);
  });

  it('fills 64 KiB over TCP with names beyond the reach of a pointer, all of them right', () => {
    const groups = Array.from({ length: 4000 }, (_, i) =>
      srvGroup(OWNER, i, `${i.toString(16).padStart(8, '0')}.addr.dc1.consul`),
    );
    const reply = put(OWNER, answerOf(groups));
    expect(reply.bytes.length).toBeLessThanOrEqual(65_535);
    // SRV targets stand in full (RFC 2782); Consul 1.8.7 fits 997 of these.
    expect(reply.answer.length).toBeGreaterThan(900);
    expect(reply.bytes.length).toBeGreaterThan(65_400);
    const targets = new Set(reply.answer.map((record) => record.split(' ').at(-1)));
    expect(new Set(reply.additional.map((record) => record.split(' ')[0]))).toEqual(targets);
  });

  it('writes SRV targets in full: RFC 2782 forbids compression there, and c-ares refuses it', () => {
    const { bytes } = put(OWNER, answerOf([srvGroup(OWNER, 0, 'n1.node.dc1.consul')]));
    expect(bytes.includes(Buffer.from('\x02n1\x04node\x03dc1\x06consul\x00', 'latin1'))).toBe(true);
  });

  it('limits addresses over TCP too where that is set', () => {
    const groups = Array.from({ length: 9 }, (_, i) => ({ answer: address(OWNER, i), additional: [] }));
    expect(put(OWNER, answerOf(groups, { answersMax: 4 })).answer).toHaveLength(4);
  });

  it('of random records is read alike by another implementation', () => {
    for (let round = 0; round < 300; round++) {
      const question = ['a.consul', OWNER, 'x.y.z.service.dc1.consul'][round % 3]!;
      const count = random.integer(12);
      const groups = Array.from({ length: count }, (_, i) =>
        random.integer(2)
          ? srvGroup(
              question,
              i,
              `t${random.integer(5)}-${i}.${['node.dc1.consul', 'example.com', question][random.integer(3)]}`,
            )
          : { answer: address(question, i), additional: [] },
      );
      const reply = put(question, answerOf(groups), { compress: random.integer(2) === 1 });
      expect(reply.answer).toHaveLength(count);
      expect(reply.answer.every((record) => record.startsWith(`${question}. `))).toBe(true);
      const targets = reply.answer
        .filter((record) => record.includes(' SRV '))
        .map((record) => record.split(' ').at(-1)!);
      expect(reply.additional.map((record) => record.split(' ')[0]!).sort()).toEqual(targets.sort());
    }
  });

  it('keeps groups of a lower rank first, also when only some have room', () => {
    const groups = Array.from({ length: 9 }, (_, i) => ({ ...srvGroup(OWNER, i), rank: Math.floor(i / 3) }));
    const ranks = ({ answer }: Reply): number[] =>
      answer.map((line) => Math.floor(Number(/host-(\d)/.exec(String(line))![1]) / 3));
    for (let i = 0; i < 20; i++) {
      expect(ranks(put(OWNER, answerOf(groups)))).toEqual([0, 0, 0, 1, 1, 1, 2, 2, 2]);
      expect(ranks(put(OWNER, answerOf(groups), { limits: UDP }))).toEqual([0, 0, 0]);
    }
  });
});
