import { issue, newPrivateKey, selfSign, type CertificateContent } from '@tribune/formats/x509';
import { seededRandom, silentLogger, type IssuedCertificate } from '@tribune/platform';
import { SimClock } from '@tribune/testkit';
import { CertificateRenewal } from './certificate-renewal';

const HOUR_MS = 3_600_000;
const clock = new SimClock();

async function certificate(ttlMs: number): Promise<IssuedCertificate> {
  const nowMs = clock.wallMs();
  const content: CertificateContent = {
    ...{ commonName: 'x', serialNumber: '01' },
    ...{ notBefore: new Date(nowMs), notAfter: new Date(nowMs + ttlMs) },
  };
  const privateKey = newPrivateKey();
  const ca = { certificate: await selfSign({ ...content, isAuthority: true }, privateKey), privateKey };
  return {
    certificate: await issue(content, newPrivateKey(), ca),
    privateKey,
    authorities: [],
    verifyServerHostname: true,
  };
}

test('a certificate is renewed between 60 and 80 % of its lifetime, again and again', async () => {
  const used: number[] = [];
  let issuing: Promise<unknown> | undefined;
  /** Keys and signatures are made in other threads: the clock must not move meanwhile. */
  const settled = async (): Promise<void> => {
    await issuing;
    await new Promise((resolve) => setImmediate(resolve));
  };
  const renewal = new CertificateRenewal(undefined, {
    ...{ clock, random: seededRandom(1), logger: silentLogger },
    request: () => (issuing = certificate(10 * HOUR_MS)),
    use: () => void used.push(clock.wallMs()),
  });
  const startedMs = clock.wallMs();
  await renewal.start();
  expect(used).toEqual([startedMs]);
  for (let round = 1; round <= 3; round++) {
    const sinceMs = clock.wallMs();
    while (used.length === round) {
      clock.advance(HOUR_MS / 4);
      await settled();
    }
    const parts = (used.at(-1)! - sinceMs) / (10 * HOUR_MS);
    expect(parts).toBeGreaterThanOrEqual(0.6);
    expect(parts).toBeLessThanOrEqual(0.825);
  }
  await renewal.stop();
  clock.advance(100 * HOUR_MS);
  await settled();
  expect(used).toHaveLength(4);
});

describe('a certificate is renewed before its timer', () => {
  let suspendedMs: number;
  let isObsolete: boolean;
  let requests: number;
  let renewal: CertificateRenewal;
  beforeEach(async () => {
    [suspendedMs, isObsolete, requests] = [0, false, 0];
    const [first, next] = [await certificate(72 * HOUR_MS), await certificate(500 * HOUR_MS)];
    renewal = new CertificateRenewal(first, {
      clock: Object.create(clock, { wallMs: { value: () => clock.wallMs() + suspendedMs } }) as SimClock,
      ...{ random: seededRandom(1), logger: silentLogger, isObsolete: () => isObsolete },
      request: async () => {
        requests++;
        return next;
      },
      use: () => (isObsolete = false),
    });
    await renewal.start();
    await clock.elapse(HOUR_MS);
  });
  afterEach(() => renewal.stop());

  test.each([
    ['after a suspension', () => (suspendedMs = 96 * HOUR_MS)],
    ['when its authority is gone', () => (isObsolete = true)],
  ])('%s', async (_, happen) => {
    happen();
    await clock.elapse(60_000);
    expect(requests).toBe(1);
  });

  test('when it is refused, but only twice a minute', async () => {
    for (let second = 0; second < 90; second++) {
      renewal.wasRefused();
      await clock.elapse(1_000);
    }
    expect(requests).toBe(4);
  });
});
