import { X509Certificate } from 'node:crypto';
import { certificatesIn, isIssuer } from '@tribune/platform';
import { numberOf } from './ber';
import { BASIC_CONSTRAINTS, PURPOSES } from './extensions';
import { extensionOf } from './issue';
import { barredName } from './name-constraints';

/** What a CA's certificate is worth together with all certificates above it. Times are Unix times in milliseconds. */
export interface JudgedChain {
  /** PEM: the CA's certificate and its issuers, without those that the root's bundle has. */
  readonly belowRoot: string;
  /** The latest start of a member. */
  readonly fromMs: number;
  /** The earliest end of a member. */
  readonly untilMs: number;
  /** How many further CAs all path lengths allow below this one. */
  readonly pathLength: number;
  /** Why verifiers reject the CA's certificates at any time. */
  readonly problem: string | undefined;
  /** Why OpenSSL and Envoy reject them. Programs in Go may accept them, so a CA that is already in use keeps signing. */
  readonly constraintProblem: string | undefined;
}

const BARS = 'has name constraints that must permit';
const ANY_PURPOSE = '2.5.29.37.0';

/**
 * Judges the first certificate of `chain` as a CA for SPIFFE identities. The first certificate of `root` must be among its issuers, or
 * be the same. If that is a company's intermediate, its own issuers may follow it. Both texts are PEM.
 */
export function judgeChain(chain: string, root: string, trustDomain: string): JudgedChain {
  const [own, bundle] = [parsed(chain), parsed(root)];
  const path = pathFrom(new X509Certificate(chain), [...bundle, ...own]);
  const lengths = path.map((member, below) => pathLengthOf(member) - below);
  const problems = path.flatMap((member, at) => {
    const problem =
      lengths[at]! < 0
        ? `has the path length ${pathLengthOf(member)}, which is exceeded`
        : problemOf(member, trustDomain);
    return problem === undefined ? [] : `${nameOf(member)} ${problem}`;
  });
  const isRooted = bundle[0] !== undefined && isAmong(path, bundle[0]);
  return {
    belowRoot: path.flatMap((member) => (isAmong(bundle, member) ? [] : member.toString())).join(''),
    fromMs: Math.max(...path.map(({ validFrom }) => Date.parse(validFrom))),
    untilMs: Math.min(...path.map(({ validTo }) => Date.parse(validTo))),
    pathLength: Math.min(...lengths),
    problem: isRooted ? problems[0] : 'the chain does not lead to the active root',
    constraintProblem: constraintProblems(path, trustDomain)[0],
  };
}

const parsed = (pem: string): readonly X509Certificate[] => certificatesIn(pem).map((one) => new X509Certificate(one));

const isAmong = (all: readonly X509Certificate[], one: X509Certificate): boolean =>
  all.some(({ raw }) => raw.equals(one.raw));

const nameOf = ({ subject }: X509Certificate): string => `the certificate "${(subject ?? '').replaceAll('\n', ', ')}"`;

function pathFrom(member: X509Certificate, candidates: readonly X509Certificate[]): readonly X509Certificate[] {
  const issuer = isIssuer(member, member) ? undefined : candidates.find((one) => isIssuer(one, member));
  if (!issuer) return [member];
  const others = candidates.filter((one) => !isAmong([member, issuer], one));
  return [member, ...pathFrom(issuer, others)];
}

const pathLengthOf = (member: X509Certificate): number =>
  numberOf(extensionOf(member.toString(), BASIC_CONSTRAINTS)[1]) ?? Infinity;

function problemOf(member: X509Certificate, trustDomain: string): string | undefined {
  if (!member.ca) return 'may not sign certificates';
  const purposes = member.keyUsage ?? [ANY_PURPOSE];
  if (!purposes.includes(ANY_PURPOSE) && !Object.values(PURPOSES).every((id) => purposes.includes(id)))
    return 'needs both extended key usages serverAuth and clientAuth, or none';
  const barred = barredName(member.toString(), { uriDomains: [trustDomain] });
  return barred && `${BARS} ${barred}`;
}

function constraintProblems(path: readonly X509Certificate[], trustDomain: string): readonly string[] {
  return path.flatMap((member, at) => {
    const below = path.slice(0, at).filter(({ subject, issuer }) => subject && subject !== issuer);
    const barred = barredName(member.toString(), { uriHosts: [trustDomain], intermediates: below.map(String) });
    return barred ? `${nameOf(member)} ${BARS} ${barred}` : [];
  });
}

/** The last time that this process has got a certificate for its CA. */
export interface Renewal {
  readonly certificate: string;
  readonly atMs: number;
}

const RENEWAL_PAUSE_MS = 5_000;

/**
 * An intermediate CA is renewed halfway to the end of its chain, and an invalid one at once. Certificates are backdated, so shortly
 * before a root expires, each new one would already be due: the time counts from the last renewal then.
 */
export function renewalMsOf({ belowRoot, fromMs, untilMs, problem }: JudgedChain, last: Renewal | undefined): number {
  if (problem !== undefined) return 0;
  const sinceMs = last?.certificate === belowRoot ? last.atMs : fromMs;
  return sinceMs + Math.max((untilMs - sinceMs) / 2, RENEWAL_PAUSE_MS);
}
