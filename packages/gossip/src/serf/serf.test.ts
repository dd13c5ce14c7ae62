import { seededRandom } from '@tribune/platform';
import type { MemberRecord } from '../core/member-table';
import { Serf, type SerfCollaborators, type SerfOutput } from './serf';
import { decodeKeyAnswer, KEY_QUERIES, encodeKeyRequest } from './key-operations';
import { decodeSerf, encodeSerf } from './serf-codec';
import { serfDefaults } from './serf-config';
import type { QueryMessage } from './serf-messages';
import { encodeTags } from './tags-codec';

const record = (name: string, octet: number): MemberRecord => ({
  name,
  host: `10.0.0.${octet}`,
  port: 8301,
  meta: encodeTags({ role: 'web' }),
  versions: [1, 5, 2, 2, 5, 5],
  incarnation: 1,
  state: 'alive',
  changedAtMs: 0,
});
const SELF = { host: '10.0.0.1', port: 8301 };

function aSerf(collaborators: Partial<SerfCollaborators> = {}, config = {}): Serf {
  const serf = new Serf(
    { ...serfDefaults, gossipIntervalMs: 200, name: 'us', ...config },
    {
      random: seededRandom(1),
      admit: () => undefined,
      matches: (expression, text) => new RegExp(expression).test(text),
      keys: undefined,
      ...collaborators,
    },
  );
  serf.observe({ kind: 'joined', member: record('us', 1) }, 0);
  serf.observe({ kind: 'joined', member: record('them', 2) }, 0);
  serf.start(0);
  serf.takeOutputs();
  return serf;
}
const spread = (serf: Serf) => serf.takeBroadcasts(3, 1400, 9).map(({ body }) => decodeSerf(Buffer.from(body)));
const ofKind = <K extends SerfOutput['kind']>(serf: Serf, kind: K) =>
  serf.takeOutputs().filter((output): output is Extract<SerfOutput, { kind: K }> => output.kind === kind);

describe('user events', () => {
  it('are delivered once and rebroadcast once', () => {
    const serf = aSerf();
    const bytes = encodeSerf({ kind: 'userEvent', ltime: 5, name: 'e', payload: Buffer.from('p'), coalesce: false });
    serf.receive(bytes, 0);
    serf.receive(bytes, 0);
    expect(ofKind(serf, 'userEvent')).toHaveLength(1);
    expect(serf.events.clock.time).toBe(6);
    expect(spread(serf)).toEqual([decodeSerf(bytes)]);
  });

  it('that may be coalesced are rebroadcast at once; only the newest is delivered, after a quiet period', () => {
    const serf = aSerf();
    for (const ltime of [5, 6]) {
      const payload = Buffer.from(`${ltime}`);
      serf.receive(encodeSerf({ kind: 'userEvent', ltime, name: 'deploy', payload, coalesce: true }), 100);
    }
    expect(spread(serf)).toHaveLength(2);
    expect(ofKind(serf, 'userEvent')).toEqual([]);
    serf.tick(1_100);
    expect(ofKind(serf, 'userEvent')).toMatchObject([{ event: { ltime: 6 } }]);
  });

  it('with the same time are distinguished by name and payload', () => {
    const serf = aSerf();
    for (const [name, payload] of [
      ['e', 'p'],
      ['e', 'q'],
      ['f', 'p'],
      ['f', 'p'],
    ] as const) {
      serf.receive(
        encodeSerf({ kind: 'userEvent', ltime: 5, name, payload: Buffer.from(payload), coalesce: false }),
        0,
      );
    }
    expect(ofKind(serf, 'userEvent')).toHaveLength(3);
  });

  it('older than the buffer are ignored', () => {
    const serf = aSerf();
    const event = (ltime: number) =>
      encodeSerf({ kind: 'userEvent', ltime, name: 'e', payload: Buffer.alloc(0), coalesce: false });
    serf.receive(event(2000), 0);
    serf.receive(event(1400), 0);
    serf.receive(event(1600), 0);
    expect(ofKind(serf, 'userEvent').map(({ event: { ltime } }) => ltime)).toEqual([2000, 1600]);
  });

  it("that are too large are refused with serf's error message", () => {
    const serf = aSerf();
    expect(serf.fireEvent('e', Buffer.alloc(512), false, 0)).toEqual({
      problem: 'user event exceeds configured limit of 512 bytes before encoding',
    });
    expect(serf.fireEvent('e', Buffer.alloc(500), false, 0)).toEqual({
      problem: 'encoded user event exceeds configured limit of 512 bytes after encoding',
    });
    expect(serf.fireEvent('e', Buffer.alloc(100), false, 0)).toMatchObject({ ltime: 1 });
  });
});

describe('intents', () => {
  it("about this member's leave are refuted while it runs", () => {
    const serf = aSerf();
    serf.announceJoin(0);
    spread(serf);
    serf.receive(encodeSerf({ kind: 'leave', ltime: 50, node: 'us', prune: false }), 0);
    expect(spread(serf).at(-1)).toMatchObject({ kind: 'join', node: 'us' });
    expect(serf.members.get('us')?.status).toBe('alive');
    expect(serf.members.statusLtime('us')).toBeGreaterThan(50);
  });

  describe('about the leave of a member that has returned without its clock', () => {
    const TIMES = [1, 2, 3, 4, 9];

    /** Runs both members for one interval, and ends with a state exchange. */
    function converge(us, them) {
      us.tick(serfDefaults.reapIntervalMs);
      for (const { to, body } of ofKind(us, 'send')) if (to.host === '10.0.0.2') them.receive(Buffer.from(body), 0);
      us.mergeState(them.state(), false, 0);
    }

    it.each(TIMES.flatMap((left) => TIMES.map((joined) => [left, joined])))(
      'are refuted after a leave at time %i and a join at time %i',
      (left, joined) => {
        const [us, them] = [aSerf(), aSerf({}, { name: 'them' })];
        us.members.erase('them');
        us.receive(encodeSerf({ kind: 'leave', ltime: left, node: 'them', prune: false }), 0);
        us.observe({ kind: 'joined', member: record('them', 2) }, 0);
        expect(ofKind(us, 'member').at(-1).change.member.status).toBe('leaving');
        them.clock.witness(joined - 1);
        them.announceJoin(0);
        converge(us, them);
        expect(ofKind(us, 'member')).toMatchObject([{ change: { member: { name: 'them', status: 'alive' } } }]);
      },
    );

    it('stand if it leaves again', () => {
      const [us, them] = [aSerf(), aSerf({}, { name: 'them' })];
      them.leave(0, () => undefined);
      for (const message of spread(them)) us.receive(encodeSerf(message), 0);
      converge(us, them);
      expect(us.members.get('them').status).toBe('leaving');
    });
  });

  it('about a leave report when they have spread', () => {
    const serf = aSerf();
    const done = jest.fn();
    serf.leave(0, done);
    for (let sends = 0; sends < 4; sends++) {
      expect(done).not.toHaveBeenCalled();
      serf.takeBroadcasts(3, 1400, 4);
    }
    expect(done).toHaveBeenCalledTimes(1);
  });

  it('with prune remove failed members at once, and leaving ones after their leave', () => {
    const serf = aSerf();
    serf.observe({ kind: 'departed', member: { ...record('them', 2), state: 'dead' } }, 0);
    serf.receive(encodeSerf({ kind: 'leave', ltime: 9, node: 'them', prune: true }), 0);
    expect(serf.members.get('them')).toBeUndefined();
    serf.observe({ kind: 'joined', member: record('other', 3) }, 0);
    serf.receive(encodeSerf({ kind: 'leave', ltime: 10, node: 'other', prune: true }), 0);
    expect(serf.members.get('other')?.status).toBe('leaving');
    serf.tick(6000);
    expect(serf.members.get('other')).toBeUndefined();
  });

  describe('with prune that a state exchange has overtaken', () => {
    const prune = { kind: 'leave', ltime: 9, node: 'them', prune: true } as const;
    const fail = (serf: Serf) => serf.observe({ kind: 'departed', member: { ...record('them', 2), state: 'dead' } }, 0);

    it('remove a member that the peer saw leaving', () => {
      const [from, to] = [aSerf(), aSerf()];
      from.receive(encodeSerf(prune), 0);
      to.mergeState(from.state(), false, 0);
      to.receive(encodeSerf(prune), 0);
      to.tick(6000);
      expect(to.members.get('them')).toBeUndefined();
    });

    it('remove a member that the peer saw leave, and are rebroadcast', () => {
      const [from, to] = [aSerf(), aSerf()];
      from.receive(encodeSerf(prune), 0);
      [from, to].forEach(fail);
      to.mergeState(from.state(), false, 0);
      to.receive(encodeSerf(prune), 0);
      expect(to.members.get('them')).toBeUndefined();
      expect(spread(to)).toEqual([prune]);
    });

    it.each([
      [9, undefined],
      [10, 'failed'],
    ])('after a join at time %d leave a failed member as %s', (ltime, status) => {
      const serf = aSerf();
      serf.receive(encodeSerf({ kind: 'join', ltime, node: 'them' }), 0);
      fail(serf);
      serf.receive(encodeSerf(prune), 0);
      expect(serf.members.get('them')?.status).toBe(status);
    });
  });
});

describe('queries', () => {
  const query = (overrides: Partial<QueryMessage> = {}): QueryMessage => ({
    kind: 'query',
    ltime: 3,
    id: 1,
    source: { ...SELF, host: '10.0.0.2', name: 'them' },
    filters: [],
    wantsAck: true,
    noBroadcast: false,
    relayFactor: 0,
    timeoutMs: 1000,
    name: 'load',
    payload: Buffer.from('x'),
    ...overrides,
  });
  const answers = (serf: Serf) =>
    ofKind(serf, 'send').map(({ to, body }) => ({ to: to.host, ...decodeSerf(Buffer.from(body)) }));

  it('are acknowledged, answered and rebroadcast once', () => {
    const serf = aSerf();
    serf.receive(encodeSerf(query()), 0);
    serf.receive(encodeSerf(query()), 0);
    const outputs = serf.takeOutputs();
    const asked = outputs.flatMap((output) => (output.kind === 'query' ? [output.query] : []));
    expect(asked).toMatchObject([{ name: 'load', payload: Buffer.from('x') }]);
    expect(serf.queries.answer(asked[0]!, Buffer.from('low'))).toBeUndefined();
    const sent = [...outputs, ...serf.takeOutputs()].flatMap((output) => (output.kind === 'send' ? [output] : []));
    expect(sent.map(({ to, body }) => ({ to: to.host, ...decodeSerf(Buffer.from(body)) }))).toMatchObject([
      { to: '10.0.0.2', isAck: true, from: 'us' },
      { to: '10.0.0.2', isAck: false, from: 'us', payload: Buffer.from('low') },
    ]);
    expect(spread(serf)).toHaveLength(1);
  });

  it('are not answered above the size limit', () => {
    const serf = aSerf();
    serf.receive(encodeSerf(query()), 0);
    const [asked] = ofKind(serf, 'query');
    expect(serf.queries.answer(asked!.query, Buffer.alloc(1024))).toBe('response exceeds limit of 1024 bytes');
    expect(ofKind(serf, 'send')).toEqual([]);
  });

  it.each([
    ['this name', [{ kind: 'nodes', nodes: ['us'] }], 1],
    ['other names', [{ kind: 'nodes', nodes: ['them'] }], 0],
    ['this tag', [{ kind: 'tag', tag: 'role', expression: '^w.b$' }], 1],
    ['another tag', [{ kind: 'tag', tag: 'dc', expression: 'dc1' }], 0],
  ] as const)(
    'with a filter for %s are answered only if it matches, and always rebroadcast',
    (_, filters, expected) => {
      const serf = aSerf();
      serf.receive(encodeSerf(query({ filters })), 0);
      expect(answers(serf)).toHaveLength(expected);
      expect(spread(serf)).toHaveLength(1);
    },
  );

  it('with the no-broadcast flag are not rebroadcast', () => {
    const serf = aSerf();
    serf.receive(encodeSerf(query({ noBroadcast: true })), 0);
    expect(spread(serf)).toEqual([]);
  });

  it('get relayed copies of each answer', () => {
    const serf = aSerf();
    for (const [i, name] of ['x', 'y', 'z'].entries())
      serf.observe({ kind: 'joined', member: record(name, 10 + i) }, 0);
    serf.receive(encodeSerf(query({ relayFactor: 2 })), 0);
    const sent = answers(serf);
    expect(sent.map(({ kind }) => kind)).toEqual(['queryResponse', 'relay', 'relay']);
    expect(new Set(sent.map(({ to }) => to)).size).toBeGreaterThan(1);
  });

  it('of this member collect each answer once and end after their timeout', () => {
    const serf = aSerf();
    const heard: string[] = [];
    const listener = {
      acked: (from: string) => heard.push(`ack ${from}`),
      responded: (from: string, payload: Uint8Array) => heard.push(`${from}: ${Buffer.from(payload).toString()}`),
      closed: () => heard.push('closed'),
    };
    serf.queries.ask(SELF, { name: 'q', payload: Buffer.alloc(0), wantsAck: true }, 0, listener);
    const [sent] = spread(serf) as QueryMessage[];
    const response = {
      kind: 'queryResponse',
      ltime: sent!.ltime,
      id: sent!.id,
      from: 'them',
      isAck: false,
      payload: Buffer.from('hi'),
    } as const;
    for (const copy of [response, response, { ...response, isAck: true }, { ...response, id: 999, from: 'liar' }]) {
      serf.receive(encodeSerf(copy), 0);
    }
    serf.tick(3199);
    expect(heard).toEqual(['ack us', 'them: hi', 'ack them']);
    serf.tick(3200);
    serf.receive(encodeSerf({ ...response, from: 'late' }), 0);
    expect(heard.at(-1)).toBe('closed');
    expect(heard).toHaveLength(4);
  });

  it('about keys are answered from the keyring', () => {
    const applied: string[] = [];
    const keys = {
      list: () => ({ keys: ['a2V5MQ==', 'a2V5Mg=='], primaryKey: 'a2V5MQ==' }),
      apply: (operation: string, key: Uint8Array) => {
        applied.push(`${operation} ${Buffer.from(key).toString()}`);
        return operation === 'remove' ? 'Removing the primary key is not allowed' : undefined;
      },
    };
    const serf = aSerf({ keys });
    const ask = (operation: keyof typeof KEY_QUERIES, id: number) => {
      const payload = encodeKeyRequest(Buffer.from('secret'));
      serf.receive(encodeSerf(query({ name: KEY_QUERIES[operation], id, payload, wantsAck: false })), 0);
      const [answer] = answers(serf) as unknown as { payload: Uint8Array }[];
      return decodeKeyAnswer(answer!.payload);
    };
    expect(ask('list', 1)).toEqual({ ok: true, message: '', ...keys.list() });
    expect(ask('install', 2).ok).toBe(true);
    expect(ask('remove', 3)).toMatchObject({ ok: false, message: 'Removing the primary key is not allowed' });
    expect(applied).toEqual(['install secret', 'remove secret']);
  });

  it('for a long list of keys get a truncated one, with a message', () => {
    const key = 'x'.repeat(44);
    const serf = aSerf({
      keys: { list: () => ({ keys: Array(40).fill(key), primaryKey: key }), apply: () => undefined },
    });
    serf.receive(
      encodeSerf(query({ name: KEY_QUERIES.list, wantsAck: false, payload: encodeKeyRequest(Buffer.alloc(0)) })),
      0,
    );
    const [sent] = ofKind(serf, 'send');
    expect(sent!.body.length).toBeLessThanOrEqual(1024);
    const response = decodeSerf(Buffer.from(sent!.body)) as unknown as { payload: Uint8Array };
    expect(decodeKeyAnswer(response.payload).message).toMatch(
      /^truncated key list response, showing first \d+ of 40 keys$/,
    );
  });
});

describe("a conflict about this member's name", () => {
  const self = record('us', 1);
  const conflict = (serf: Serf, believed: (MemberRecord | undefined)[]): SerfOutput[] => {
    serf.observe({ kind: 'conflict', member: self, other: { host: '10.9.9.9', port: 8301 } }, 0);
    const sent = spread(serf).find(({ kind }) => kind === 'query') as QueryMessage;
    believed.forEach((member, i) => {
      // The other member answers with the address that it knows: its own serf layer creates the answer.
      const other = aSerf({}, {});
      const voter = new Serf(
        { ...serfDefaults, gossipIntervalMs: 200, name: `voter${i}` },
        { random: seededRandom(i), admit: () => undefined, matches: () => true, keys: undefined },
      );
      if (member) voter.observe({ kind: 'joined', member }, 0);
      voter.receive(encodeSerf(sent), 0);
      for (const { body } of ofKind(voter, 'send')) serf.receive(Buffer.from(body), 0);
      other.takeOutputs();
    });
    serf.tick(60_000);
    return serf.takeOutputs().filter(({ kind }) => kind === 'nameLost');
  };
  const rival = { ...self, host: '10.9.9.9' };

  it('is decided by the majority', () => {
    expect(conflict(aSerf(), [self, self, rival])).toEqual([]);
    expect(conflict(aSerf(), [self, rival, rival])).toEqual([{ kind: 'nameLost' }]);
  });

  it('changes nothing without answers', () => {
    expect(conflict(aSerf(), [])).toEqual([]);
  });
});

describe('state exchanges', () => {
  it('merge leaves, clocks and events', () => {
    const [from, to] = [aSerf(), aSerf()];
    from.announceJoin(0);
    from.receive(encodeSerf({ kind: 'leave', ltime: 20, node: 'them', prune: false }), 0);
    from.observe({ kind: 'departed', member: { ...record('them', 2), state: 'dead' } }, 0);
    from.fireEvent('old', Buffer.alloc(0), false, 0);
    to.observe({ kind: 'departed', member: { ...record('them', 2), state: 'dead' } }, 0);
    to.takeOutputs();
    to.mergeState(from.state(), false, 0);
    expect(to.members.get('them')?.status).toBe('left');
    expect(to.clock.time).toBeGreaterThanOrEqual(20);
    expect(ofKind(to, 'userEvent').map(({ event }) => event.name)).toEqual(['old']);
  });

  it('at a join do not deliver earlier events', () => {
    const [from, to] = [aSerf(), aSerf()];
    from.fireEvent('old', Buffer.alloc(0), false, 0);
    to.mergeState(from.state(), true, 0);
    expect(ofKind(to, 'userEvent')).toEqual([]);
    from.fireEvent('new', Buffer.alloc(0), false, 0);
    to.mergeState(from.state(), false, 0);
    expect(ofKind(to, 'userEvent').map(({ event }) => event.name)).toEqual(['new']);
  });
});

describe('failed members', () => {
  it('are contacted again, and removed after their timeout', () => {
    const serf = aSerf();
    serf.observe({ kind: 'departed', member: { ...record('them', 2), state: 'dead' } }, 0);
    serf.takeOutputs();
    let tries = 0;
    for (let nowMs = 0; nowMs <= 600_000; nowMs += 15_000) {
      serf.tick(nowMs);
      tries += ofKind(serf, 'reconnect').length;
    }
    expect(tries).toBeGreaterThanOrEqual(15);
    serf.tick(serfDefaults.reconnectTimeoutMs + 20_000);
    expect(ofKind(serf, 'member').map(({ change }) => change.kind)).toEqual(['reap']);
  });

  it('that are servers are called every second, also after others have removed them, but not after they said good-bye', () => {
    const serf = aSerf({}, { reconnectIntervalMs: Infinity });
    const gone = (name: string, state: 'dead' | 'left', role = 'consul'): void => {
      const member = { ...record(name, 3), meta: encodeTags({ role }) };
      serf.observe({ kind: 'joined', member }, 0);
      serf.observe({ kind: 'departed', member: { ...member, state } }, 0);
    };
    gone('failed', 'dead');
    gone('removed', 'dead');
    gone('good-bye', 'left');
    gone('client', 'dead', 'node');
    serf.forceLeave('removed', false, 0, () => undefined);
    expect(serf.members.get('removed')?.status).toBe('left');
    for (const nowMs of [1_000, 2_000]) {
      serf.tick(nowMs);
      expect(ofKind(serf, 'call').map(({ member }) => member.name)).toEqual(['failed', 'removed']);
    }
    for (const name of ['failed', 'removed']) serf.members.erase(name);
    serf.tick(3_000);
    expect(serf.nextTickAtMs()).toBe(serfDefaults.reapIntervalMs);
  });

  it('get a few calls a second, however large the pool is', () => {
    const serf = aSerf();
    for (let i = 0; i < 300; i++) serf.observe({ kind: 'joined', member: record(`n${i}`, 4) }, 0);
    const server = { ...record('server', 3), meta: encodeTags({ role: 'consul' }) };
    serf.observe({ kind: 'joined', member: server }, 0);
    serf.observe({ kind: 'departed', member: { ...server, state: 'dead' } }, 0);
    serf.takeOutputs();
    let calls = 0;
    for (let nowMs = 1_000; nowMs <= 1_000_000; nowMs += 1_000) {
      serf.tick(nowMs);
      calls += ofKind(serf, 'call').length;
    }
    expect(calls).toBeGreaterThan(3);
    expect(calls).toBeLessThan(30);
  });
});
