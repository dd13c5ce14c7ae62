import { encodeCommand, StateMachine } from '@tribune/state-store';
import { secretName } from '../objects/hash';
import { tokenWithSecret } from '../objects/lookup';
import { tokenOf } from '../objects/objects';
import { formerServerWrites, invitedDatacenters, planClaim } from './claims';
import { invitationEnd, invitationEntry, invitationWithSecret, newInvitation } from './invitation';
import { parseIntroduction, parseInvitation, printIntroduction, printInvitation } from './invitation-text';

const PIN = 'ab'.repeat(32);
const hex = (digit) => String(digit).repeat(32);

describe('the text of an invitation', () => {
  const servers = ['10.0.0.11:8300', '[fd00::1]:8300'];
  const given = { role: 'server', serverName: 'server.dc1.consul', servers, pin: PIN, secret: hex(1) };
  const text = printInvitation(given);

  test('is read as people paste it', () => {
    expect(parseInvitation(`\uFEFF ${text.slice(0, 60)}\r\n${text.slice(60)}\r\n`)).toEqual(given);
    for (const quote of '"\'`') expect(parseInvitation(quote + text + quote)).toEqual(given);
  });

  test.each([
    [text.slice(0, -4), 'incomplete or damaged'],
    [text.replace('tribune1', 'tribune2'), 'newer version'],
    ['', 'not an invitation'],
  ])('is refused if it is wrong (%#)', (wrong, reason) => {
    expect(() => parseInvitation(wrong)).toThrow(reason);
  });

  test('an introduction is told from other intro tokens', () => {
    const introduction = { secret: hex(1), claim: hex(2), tokenHash: secretName('token') };
    expect(parseIntroduction(printIntroduction(introduction))).toEqual(introduction);
    expect(parseIntroduction('a.b.c')).toBeUndefined();
  });
});

test('an invitation ends when it expires, and with its CA', () => {
  const invitation = newInvitation(hex(1), { role: 'client', pin: PIN, expiresMs: 10 });
  expect(invitationEnd(invitation, ['other', PIN], 9)).toBeUndefined();
  expect(invitationEnd(invitation, [PIN], 10)).toContain('expired');
  expect(invitationEnd(invitation, ['other'], 9)).toContain('revoked');
});

describe('claims', () => {
  const [CLIENTS, SERVER, NEXT_SERVER, DC2, NEXT_DC2] = [1, 2, 3, 4, 5].map(hex);
  let machine, index;
  const apply = (command) => machine.apply(++index, encodeCommand(command));
  const tokenFor = (secret) => tokenWithSecret(machine.view.tables, secret);

  function join(secret, node, more = {}) {
    const { tables } = machine.view;
    const claim = {
      secret,
      node,
      claim: hex(7),
      tokenHash: '',
      datacenter: 'dc1',
      presence: 'unknown',
      nowMs: 0,
      ...more,
    };
    const plan = planClaim(tables, invitationWithSecret(tables, secret), claim);
    plan.entries?.forEach(apply);
    return plan;
  }

  beforeEach(() => {
    [machine, index] = [new StateMachine(), 0];
    const invite = (secret, role, newDatacenter?) =>
      apply({
        type: 'entry-set',
        ...invitationEntry(newInvitation(secret, { role, newDatacenter, pin: PIN, expiresMs: 1 })),
      });
    invite(CLIENTS, 'client');
    for (const secret of [SERVER, NEXT_SERVER]) invite(secret, 'server');
    for (const secret of [DC2, NEXT_DC2]) invite(secret, 'server', 'dc2');
  });

  test('only the same request gets the same token, until deleting the token releases the name', () => {
    const { token } = join(CLIENTS, 'web');
    expect(join(CLIENTS, 'web', { presence: 'alive' })).toEqual({ token, entries: [] });
    const other = { claim: hex(8), presence: 'gone' };
    expect(join(CLIENTS, 'web', other).refusal).toContain(`-accessor-id ${tokenOf(tokenFor(token)).AccessorID}`);
    expect(join(SERVER, 'web').refusal).toContain('is taken');
    apply({ type: 'entry-delete', kind: 'acl-token', name: tokenFor(token).name });
    expect(join(CLIENTS, 'web', other).token).not.toBe(token);
    expect(invitationWithSecret(machine.view.tables, CLIENTS).uses).toBe(2);
  });

  test("a server's invitation works once, also after its token is deleted", () => {
    const { token } = join(SERVER, 's2');
    expect(join(SERVER, 's3').refusal).toBe('the invitation was already used by s2');
    apply({ type: 'entry-delete', kind: 'acl-token', name: tokenFor(token).name });
    expect(join(SERVER, 's2').refusal).toContain('already used');
  });

  test('only a server replaces a node that is down, and the former token ends', () => {
    const { token } = join(SERVER, 's2');
    expect(join(CLIENTS, 's2', { presence: 'failed' }).refusal).toContain('is taken');
    expect(join(CLIENTS, 'by-hand', { presence: 'failed' }).refusal).toContain('force-leave');
    expect(join(NEXT_SERVER, 's2', { presence: 'alive' }).refusal).toContain('is taken');
    expect(tokenFor(join(NEXT_SERVER, 's2', { presence: 'failed' }).token)).toBeDefined();
    expect(tokenFor(token)).toBeUndefined();
  });

  test('a failed server is replaced once, until its successor has been a member', () => {
    const failed = { presence: 'failed', memberId: 'first' };
    const { token } = join(SERVER, 's2', failed);
    expect(join(NEXT_SERVER, 's2', failed).refusal).toContain('acl token delete');
    expect(join(SERVER, 's2', failed)).toEqual({ token, entries: [] });
    expect(tokenFor(join(NEXT_SERVER, 's2', { ...failed, memberId: 'second' }).token)).toBeDefined();
  });

  test.each(['Web', 'a"b', 'a.b', ''])('the name %j is refused', (node) => {
    expect(join(CLIENTS, node).refusal).toContain('lower-case');
  });

  test('a member is recognized by its own token, and gets no other', () => {
    const tokenHash = secretName(join(CLIENTS, 'web').token);
    expect(join(CLIENTS, 'web', { tokenHash, presence: 'alive' }).token).toBe('');
    expect(join(CLIENTS, 'db', { tokenHash }).refusal).toContain('another cluster');
    expect(join(CLIENTS, 'web', { tokenHash: secretName('other') }).refusal).toContain('another cluster');
  });

  test('a datacenter is founded once', () => {
    expect(tokenOf(tokenFor(join(DC2, 's1').token))).toMatchObject({
      Local: false,
      Description: 'Replication token of dc2',
    });
    expect(join(NEXT_DC2, 's1').refusal).toContain('dc2 exists already');
  });

  test('a datacenter is known until its replication token is deleted', () => {
    join(SERVER, 's2');
    const row = tokenFor(join(DC2, 's1').token);
    expect([...invitedDatacenters(machine.view.tables)]).toEqual([['dc2', tokenOf(row).AccessorID]]);
    apply({ type: 'entry-delete', kind: 'acl-token', name: row.name });
    expect(invitedDatacenters(machine.view.tables).size).toBe(0);
  });

  test('a rebuild releases the names of the servers, and of no client agent', () => {
    const tokens = [join(SERVER, 's2'), join(CLIENTS, 'web')].map(({ token }) => token);
    formerServerWrites(machine.view.tables).forEach(apply);
    expect(tokens.map((token) => tokenFor(token) !== undefined)).toEqual([false, true]);
  });
});
