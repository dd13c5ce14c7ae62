import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AGENT_TOKENS, type AgentTokenSecrets } from '@tribune/protocol';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { AgentTokenStore } from './agent-token-store';
import { outdateIgnoredTokens } from './persisted-tokens';
import { TokenFiles } from './token-files';

const NONE = Object.fromEntries(AGENT_TOKENS.map((name) => [name, ''])) as AgentTokenSecrets;

describe('the tokens of an agent', () => {
  let folder: string;
  const logger = new RecordingLogger();
  const open = (given: Partial<AgentTokenSecrets> = {}): AgentTokenStore =>
    new AgentTokenStore({ folder, given: { ...NONE, ...given } }, logger);
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'tokens-'));
    logger.records.length = 0;
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  test('are kept in a file that only the owner can read, and overrule the configuration after a restart', () => {
    const changes: string[] = [];
    const store = open({ agent: 'configured', dns: 'd' });
    store.follow((name) => changes.push(name));
    store.set('agent', 'new');
    store.set('agent', 'new');
    expect(changes).toEqual(['agent']);
    const path = join(folder, 'acl-tokens.json');
    expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual({ agent: 'new', replaced: { agent: expect.anything() } });
    expect(statSync(path).mode & 0o777).toBe(0o600);
    expect(open({ agent: 'configured', dns: 'd' }).secrets()).toEqual({ ...NONE, agent: 'new', dns: 'd' });
    expect(logger.records).toMatchObject([
      { level: 'warn', message: expect.stringContaining('"agent" token present') },
    ]);
  });

  const changes = {
    'a restart': (secret: string) => open({ agent: secret }),
    'a reload': (secret: string, store = open({ agent: 'old' })) => (store.reload({ ...NONE, agent: secret }), store),
    'its file': (secret: string, store = open({ agent: 'old' })) => (store.setFromFile('agent', secret), store),
  };
  const writers = {
    'this version': (store = open({ agent: 'old' })) => (store.setFromFile('agent', 'old'), store.set('agent', 'set')),
    'Consul or 0.6.0': () => writeFileSync(join(folder, 'acl-tokens.json'), '{"agent":"set"}'),
  };
  test.each(Object.keys(changes).flatMap((way) => Object.keys(writers).map((writer) => [way, writer])))(
    'a token that has changed through %s replaces one that %s has persisted',
    (way, writer) => {
      writers[writer]();
      const seen = ['old', 'old', 'rotated', 'old'].map((secret) => changes[way](secret).secretOf('agent'));
      expect(seen).toEqual(['set', 'set', 'rotated', 'old']);
    },
  );

  test('a file that was left when persistence was switched off stays unused', () => {
    const byDefault = () => new AgentTokenStore({ folder, given: NONE, ignoresLeftovers: true }, logger);
    writeFileSync(join(folder, 'acl-tokens.json'), '{"default":"management"}');
    byDefault().set('dns', 'new');
    expect(byDefault().secrets()).toEqual({ ...NONE, dns: 'new' });
  });

  test.each([
    ['a rollback to 0.6.0', () => writeFileSync(join(folder, 'last-start.json'), '{}')],
    ['a start without persistence', () => outdateIgnoredTokens(folder, false, logger)],
  ])('those from before %s do not return', (_what, ignoreFile) => {
    const start = () => {
      outdateIgnoredTokens(folder, undefined, logger);
      return new AgentTokenStore({ folder, given: NONE, ignoresLeftovers: true }, logger);
    };
    start().set('default', 'replaced meanwhile');
    ignoreFile();
    expect([start().secrets(), start().secrets()]).toEqual([NONE, NONE]);
    start().set('dns', 'new');
    expect(start().secrets()).toEqual({ ...NONE, dns: 'new' });
  });

  test("a component forgets a token of the API when its node's owner does", () => {
    const store = new AgentTokenStore({ folder: undefined, given: NONE }, logger);
    store.useOwners({ dns: 'set' }, { dns: 'old' });
    store.useOwners({}, { dns: 'rotated' });
    expect(store.secretOf('dns')).toBe('rotated');
  });

  test('follow their files, and outlast a file that is missing or empty', async () => {
    const clock = new SimClock();
    const path = join(folder, 'token');
    writeFileSync(path, 'first\n');
    const store = open({ agent: 'configured' });
    const files = new TokenFiles({ agent: path, dns: '' }, store, { clock, logger });
    const seen = [store.secretOf('agent')];
    store.follow((name) => seen.push(store.secretOf(name)));
    await files.start();
    for (const change of [() => rmSync(path), () => writeFileSync(path, ''), () => writeFileSync(path, 'second')]) {
      change();
      clock.advance(10_000);
    }
    await files.stop();
    expect([seen, clock.pending]).toEqual([['first', 'second'], 0]);
    expect(logger.records).toMatchObject([{ level: 'warn', message: 'the file of a token cannot be used' }]);
  });

  test('a file of an older Consul is read, and a damaged one is reported without its content', () => {
    writeFileSync(join(folder, 'acl-tokens.json'), '{"agent_master":"m"}');
    expect(open().secretOf('agent_recovery')).toBe('m');
    writeFileSync(join(folder, 'acl-tokens.json'), '{"agent":s3cret}');
    expect(open({ agent: 'a' }).secretOf('agent')).toBe('a');
    expect(logger.records.at(-1)).toMatchObject({ level: 'warn', message: 'unable to load persisted tokens' });
    expect(JSON.stringify(logger.records)).not.toContain('s3cret');
  });

  test('without persistence, a reload brings back those of the configuration', () => {
    const store = new AgentTokenStore({ folder: undefined, given: { ...NONE, default: 'a' } }, logger);
    store.set('default', 'b');
    expect(store.secretOf('default')).toBe('b');
    store.reload({ ...NONE, default: 'c' });
    expect(store.secretOf('default')).toBe('c');
  });
});
