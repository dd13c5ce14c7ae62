import { HttpFailure } from '@tribune/agent-client/failure';
import { messageOf } from '@tribune/platform/coded-error';
import { CommandError } from '../errors/command-error';
import { CASES, type Case, type Expected, type Part } from './cases';
import type { Endpoint } from './dns-query';
import { check, FIXTURES, node, type Fixture } from './fixtures';
import { isDefinite, isLackOf, isRefusal, observe, satisfies, shown, type Observation } from './observation';
import type { Finding } from './report';
import { retry, type Patience } from './retry';
import { atSite, PREFIX_START, type Site } from './site';
import type { TestData } from './test-data';

export interface CheckOptions extends Required<Patience> {
  /** The gateway fails unless it implements these parts. */
  readonly required: readonly Part[];
  readonly domain: string;
}

const ADDRESS = '10.10.0.9';
const toWrite = (kind: string): string => `${kind}_prefix "${PREFIX_START}" { policy = "write" }`;
const RULES: Partial<Record<Part, string>> = {
  core: `${toWrite('node')} ${toWrite('service')}`,
  queries: toWrite('query'),
  tenants: `operator = "write" namespace_prefix "${PREFIX_START}" { ${toWrite('service')} }`,
};

/** Returns a node with one instance of a service that has the node's name. */
export const loneInstance = (name: string, status = 'passing'): Fixture =>
  node(name, ADDRESS, { Service: { Service: name }, Check: check('state', name, status) });

/** Returns the case that looks up a {@link loneInstance}. */
export const lookUp = (title: string, name: string, expected: Expected = [ADDRESS]): Case => [
  title,
  `${name}.service.consul`,
  'A',
  expected,
];

/** Returns the case that looks up the node of a {@link loneInstance}. */
export const lookUpNode = (title: string, name: string): Case => [title, `${name}.node.consul`, 'A', [ADDRESS]];

/** Registers the fixtures, asks a gateway the cases, and collects the findings. */
export class ContractCheck {
  readonly findings: Finding[] = [];
  private readonly registered: Part[] = [];

  constructor(
    private readonly gateway: Endpoint,
    private readonly site: Site,
    readonly data: TestData,
    readonly options: CheckOptions,
  ) {}

  /** Skips an optional part whose fixtures the cluster refuses. */
  async register(part: Part): Promise<void> {
    const { signal, required } = this.options;
    try {
      for (const fixture of FIXTURES[part]) if (!signal.aborted) await this.data.create(fixture);
      this.registered.push(part);
    } catch (error) {
      const advice = adviceFor(part, error);
      if (required.includes(part))
        throw new CommandError(`Error registering the test data of "${part}": ${messageOf(error)}\n${advice}`.trim());
      this.skip(part, 'all', advice || messageOf(error));
    }
    signal.throwIfAborted();
  }

  skip(part: Part, title: string, detail: string): void {
    this.findings.push({ part, title, result: 'skipped', detail });
  }

  /** Returns false if the gateway does not see the cluster, which would fail all further cases for the same reason. */
  async checkAnswers(): Promise<boolean> {
    // A gateway that knows this service also knows the fixtures, which are older.
    await this.data.create(loneInstance('@changing'));
    if (!(await this.expectSoon(lookUp('new service', '@changing')))) {
      this.skip(
        'core',
        'all others',
        `Does the gateway use this cluster and the domain "${this.site.domain}", and may its token read the nodes and services "${PREFIX_START}*"?`,
      );
      return false;
    }
    await this.checkChanges();
    for (const part of this.registered)
      this.findings.push(...(await Promise.all(CASES[part].map((one) => this.ask(part, one)))));
    return true;
  }

  /** Records and returns whether the gateway gives the expected answer within the timeout. */
  async expectSoon(template: Case): Promise<boolean> {
    const finding = await this.awaitAnswer(template);
    this.findings.push(finding);
    return finding.result === 'pass';
  }

  /** Waits for the expected answer until the timeout, and records nothing. */
  async awaitAnswer(template: Case): Promise<Finding> {
    const one = this.localized(template);
    return findingOf('core', one, await this.observeUntil(one, (seen) => satisfies(one, seen)));
  }

  /** Records whether a gateway that may not know the answer gives either that or SERVFAIL. `graceMs` lets it notice an outage. */
  async expectNoWrongAnswer(situation: string, part: Part, template: Case, graceMs = 0): Promise<void> {
    const one = this.localized(template);
    const isRight = (seen: Observation): boolean => isHarmless(one, seen) || this.isDeclined(part, seen);
    const respond = (): Promise<Observation> => this.observeUntil(one, (seen) => isDefinite(seen) || isRight(seen));
    const seen = await retry(respond, isRight, { ...this.options, timeoutMs: graceMs });
    this.findings.push(findingIn(situation, one, isRight(seen) ? 'SERVFAIL' : seen));
  }

  /** Asks a gateway that may not know the answer only once, so that a late response fails. It records nothing. */
  async askOnce(situation: string, template: Case): Promise<Finding> {
    const one = this.localized(template);
    const seen = await this.observeUntil(one, () => true);
    return findingIn(situation, one, isHarmless(one, seen) ? 'SERVFAIL' : seen);
  }

  private async checkChanges(): Promise<void> {
    await this.data.create(loneInstance('@changing', 'critical'));
    await this.expectSoon(lookUp('failed instance', '@changing', 'NXDOMAIN'));
    await this.data.create(loneInstance('@changing'));
    await this.expectSoon(lookUp('recovered instance', '@changing'));
    await this.data.removeNode('@changing');
    await this.expectSoon(lookUp('deregistered instance', '@changing', 'NXDOMAIN'));
  }

  /** A lost packet gets another attempt, but a wrong answer does not. */
  private async ask(part: Part, template: Case): Promise<Finding> {
    const one = this.localized(template);
    const seen = await this.observeUntil(one, (result) => isDefinite(result) || this.isDeclined(part, result));
    return this.isDeclined(part, seen) ? { part, title: one[0], result: 'unsupported' } : findingOf(part, one, seen);
  }

  private isDeclined(part: Part, seen: Observation): boolean {
    return !this.options.required.includes(part) && isLackOf(part, seen);
  }

  private observeUntil(one: Case, isFinal: (seen: Observation) => boolean): Promise<Observation> {
    return retry(() => observe(this.gateway, this.site.domain, one), isFinal, this.options);
  }

  private localized([title, ...rest]: Case): Case {
    return [title, ...atSite(this.site, rest)];
  }
}

function adviceFor(part: Part, error: unknown): string {
  const status = error instanceof HttpFailure ? error.status : undefined;
  if (status === 404 && part === 'tenants') return 'Namespaces are not enabled in this cluster.';
  return status === 403 ? `This command's token needs: ${RULES[part] ?? RULES.core}` : '';
}

const isHarmless = (one: Case, seen: Observation): boolean => isRefusal(seen) || satisfies(one, seen);

/** Returns the finding of a situation in which the gateway may not know the answer. */
const findingIn = (situation: string, [title, name, type]: Case, seen: Observation): Finding =>
  findingOf('core', [`${situation}: ${title}`, name, type, 'SERVFAIL'], seen);

function findingOf(part: Part, one: Case, seen: Observation): Finding {
  const [title, name, type, expected] = one;
  if (satisfies(one, seen)) return { part, title, result: 'pass' };
  return { part, title, result: 'FAIL', detail: `${name} ${type}: expected ${shown(expected)}, got ${shown(seen)}` };
}
