import { X509Certificate } from 'node:crypto';
import { systemRandom } from '@tribune/platform';
import {
  AUTHORITY_CONFIGURATION,
  CERTIFICATE_ROOT,
  LEVEL_SETTING,
  type AuthorityConfiguration,
  type CertificateRoot,
} from '@tribune/model';
import { initialConfiguration } from '@tribune/authority';
import { signingAuthority } from '@tribune/authority';
import { eventually, RecordingLogger } from '@tribune/testkit';
import { DutyWorld } from '../testing/duty-world';
import { MaintainCertificateAuthority } from './maintain-certificate-authority';

const HOUR_MS = 3_600_000;
const initial = initialConfiguration({});

describe('the certificate authority', () => {
  let world: DutyWorld;
  let duty: MaintainCertificateAuthority;
  let logger: RecordingLogger;
  const roots = (): readonly CertificateRoot[] =>
    world.machine.view.tables.entries.ofKind(CERTIFICATE_ROOT).map(({ value }) => JSON.parse(value));
  const active = () => roots().filter(({ isActive }) => isActive);
  const configure = (changed: Partial<AuthorityConfiguration>): void =>
    world.apply({ type: 'entry-set', ...AUTHORITY_CONFIGURATION, value: JSON.stringify({ ...initial, ...changed }) });
  /** Keys are made in another thread, in real time. */
  const ready = (generation: number) =>
    eventually(() => {
      const authority = signingAuthority(world.machine.view);
      const [root, ...others] = active();
      return authority?.generation === generation && root?.certificate === authority.certificate && others.length === 0;
    });

  beforeEach(async () => {
    world = new DutyWorld();
    logger = new RecordingLogger();
    duty = new MaintainCertificateAuthority(
      { configuration: initial },
      { ...world.collaborators, logger, random: systemRandom },
    );
  });
  afterEach(() => {
    duty.end();
    expect(world.clock.pending).toBe(0);
  });

  it('is replaced by one that those who know only the old root trust, and who knows both accepts all', async () => {
    duty.begin();
    await ready(0);
    const [old] = roots();
    configure({ config: { PrivateKeyType: 'ec', PrivateKeyBits: 384 }, generation: 1 });
    await ready(1);
    const [next] = active();
    expect(next).toMatchObject({ keyBits: 384, clusterId: old!.clusterId, intermediates: [expect.any(String)] });
    const [between, issuer] = [next!.intermediates![0]!, old!.certificate].map((pem) => new X509Certificate(pem));
    expect(between!.verify(issuer!.publicKey)).toBe(true);
    expect(between!.publicKey.equals(new X509Certificate(next!.certificate).publicKey)).toBe(true);
    expect(roots().map(({ id }) => id)).toContain(old!.id);
    // Everybody knows the new root before the first certificate of it.
    const kinds = world.proposals('entry-set').map(({ kind }) => kind);
    expect(kinds.slice(-3)).toEqual([CERTIFICATE_ROOT, 'connect-ca', CERTIFICATE_ROOT]);
  });

  it('is not signed by the old one where the operator says so, and then no former root stays', async () => {
    duty.begin();
    await ready(0);
    configure({ generation: 1 });
    await ready(1);
    configure({ config: { PrivateKeyBits: 384 }, generation: 2, isCrossSigned: false });
    await ready(2);
    expect(roots()).toMatchObject([{ keyBits: 384, intermediates: [] }]);
  });

  it.each([
    [8, undefined],
    [9, 1],
  ])('at level %i, later roots have %s as the generation that was forced', async (level, forced) => {
    world.apply({ type: 'setting', name: LEVEL_SETTING, value: String(level) });
    duty.begin();
    await ready(0);
    configure({ generation: 1, isCrossSigned: false });
    await ready(1);
    configure({ generation: 2 });
    await ready(2);
    expect(roots().map(({ forcedGeneration }) => forcedGeneration)).toEqual([forced, forced]);
  });

  describe('shortly before its root expires', () => {
    const config = { LeafCertTTL: '1h', IntermediateCertTTL: '3h', RootCertTTL: '20h' };

    it.each([true, false])(
      'gets another root, which the old one has signed, after a change with %s',
      async (isCrossSigned) => {
        configure({ config, isCrossSigned });
        duty.begin();
        await ready(0);
        const [old] = roots();
        await world.settle(17 * HOUR_MS);
        expect(roots()).toEqual([old]);
        await world.settle(1.5 * HOUR_MS);
        await eventually(() => active()[0]!.id !== old!.id && active().length === 1);
        expect([active()[0]!.intermediates!.length, roots().length]).toEqual([1, 2]);
      },
    );

    it('only says so if an operator has given it', async () => {
      configure({ config });
      duty.begin();
      await ready(0);
      const { privateKey: PrivateKey, certificate: RootCert } = signingAuthority(world.machine.view)!;
      const [old] = roots();
      configure({ config: { ...config, PrivateKey, RootCert } });
      await world.settle(19 * HOUR_MS);
      expect(roots()).toEqual([old]);
      expect(logger.messages('warn')).toEqual([expect.stringContaining('replace it')]);
    });
  });

  it('is finished by the next leader when the first one is interrupted', async () => {
    duty.begin();
    await ready(0);
    configure({ config: { PrivateKeyBits: 384 }, generation: 1 });
    await eventually(() => roots().length === 2);
    duty.end();
    world.failing = 'no longer the leader';
    await world.settle(1_000);
    world.failing = '';
    duty.begin();
    await ready(1);
  });

  it('forgets an old root when its certificates have expired', async () => {
    duty.begin();
    await ready(0);
    const issuedUntilMs = world.clock.wallMs() + 72 * HOUR_MS;
    configure({ config: { PrivateKeyBits: 384, LeafCertTTL: '1h' }, generation: 1, issuedUntilMs });
    await ready(1);
    await world.settle(71 * HOUR_MS);
    expect(roots()).toHaveLength(2);
    await world.settle(2 * HOUR_MS);
    expect(roots()).toEqual(active());
  });
});
