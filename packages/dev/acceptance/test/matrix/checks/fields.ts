import { eventually } from '@tribune/testkit';
import { MANAGEMENT, type Cluster } from '../fixture/cluster';
import { AGENT_FIELDS, CATALOG_FIELDS, CONFIGURED_FIELDS, objectOf, type Field } from '../operations/fields';
import { GrpcConnections } from '../transports/grpc';
import type { Agent } from '../transports/messages';
import { isSelected } from './report';

const CONCURRENT_CASES = 32;
const ARRIVAL_MS = 60_000;

export interface Site extends Agent {
  readonly layout: 'combined' | 'processes' | 'apart';
}

type Via = 'catalog' | 'gRPC' | 'agent' | 'configuration';
type Stage = 'unset' | 'first' | 'second';

/** Each field has a registration of its own, so that the change of another field cannot carry it along. */
class Case {
  stage: Stage = 'unset';
  private readonly samples: readonly unknown[];

  constructor(
    readonly name: string,
    readonly field: Field,
    readonly via: Via,
    readonly agent: Site,
  ) {
    this.samples = field.samples(name);
  }

  get title(): string {
    return `${this.field.path} (${this.via}, ${this.agent.name}, ${this.agent.layout})`;
  }

  get value(): unknown {
    return this.samples[this.stage === 'first' ? 0 : 1];
  }

  get registration(): any {
    const { name, field } = this;
    return objectOf({
      Node: { Node: name, Address: '127.0.0.1' },
      Service: { ID: name, Service: name, Port: 80 },
      ...(field.path.startsWith('Check.') && {
        Check: { CheckID: name, Name: name, ServiceID: name, Status: 'passing' },
      }),
      ...field.needs(`http://127.0.0.1:${this.agent.ports.http}`),
      ...(this.stage !== 'unset' && { [field.path]: this.value }),
    });
  }

  /** A response may omit a value that is empty or false. */
  problemsIn(source: string, found: unknown): readonly string[] {
    if (found === this.value || (found === undefined && !this.value)) return [];
    const [actual, expected] = [found, this.value].map((one) => JSON.stringify(one));
    return [`${this.title}: ${source} has ${actual}, not ${expected}`];
  }
}

const valueAt = (root: unknown, path: string): unknown => path.split('.').reduce((at: any, name) => at?.[name], root);

/** gRPC carries these members as the JSON of the HTTP API. */
const IN_JSON = /^(Service\.Proxy|Check\.Definition)\.(.*)/;
const isPlain = ({ path }: Field): boolean => !IN_JSON.test(path);

const camelCase = (path: string): string =>
  path
    .replace('Connect.Native', 'ConnectNative')
    .replaceAll('ID', 'Id')
    .replace(/\b[A-Z]/g, (letter) => letter.toLowerCase());

function valueInMessage(message: object, path: string): unknown {
  const [, member, rest] = IN_JSON.exec(path) ?? [];
  if (!member) return valueAt(message, camelCase(path));
  return valueAt(JSON.parse((valueAt(message, `${camelCase(member)}Json`) as string) || '{}'), rest!);
}

const leavesOf = (value: unknown, names: readonly string[] = []): (readonly [string, unknown])[] =>
  typeof value === 'object'
    ? Object.entries(value!).flatMap(([name, member]) => leavesOf(member, [...names, name]))
    : [[names.join('.'), value]];

const messageOf = (registration: object): any =>
  objectOf(Object.fromEntries(leavesOf(registration).map(([path, value]) => [camelCase(path), value])));

const keyOf = ({ path }: Field): string =>
  path
    .replace('Node.', '')
    .replace(/^Meta/, 'NodeMeta')
    .replace(/\B[A-Z]/g, '_$&')
    .toLowerCase();

/** Returns the configuration of a node whose fields have their first samples, except for the changed ones. */
export const nodeSettings = (changed: readonly Field[] = []): Record<string, unknown> =>
  objectOf(
    Object.fromEntries(
      CONFIGURED_FIELDS.map((field) => [keyOf(field), field.samples('')[changed.includes(field) ? 1 : 0]]),
    ),
  );

async function inBatches<T>(cases: readonly Case[], run: (one: Case) => Promise<T>): Promise<readonly T[]> {
  const results: T[] = [];
  for (let at = 0; at < cases.length; at += CONCURRENT_CASES)
    results.push(...(await Promise.all(cases.slice(at, at + CONCURRENT_CASES).map(run))));
  return results;
}

/** Writes the fields of nodes, services and checks, and reads them back. */
export class FieldCheck {
  private readonly cases: Case[] = [];
  private readonly grpc = new GrpcConnections();

  constructor(
    private readonly cluster: Cluster,
    private readonly sites: readonly Site[],
  ) {
    this.add(CATALOG_FIELDS, 'catalog');
    this.add(CATALOG_FIELDS.filter(isPlain), 'gRPC');
    this.add(AGENT_FIELDS, 'agent');
    this.add(CONFIGURED_FIELDS, 'configuration');
  }

  /** Returns the configuration that changes the agent's share of its node's fields. */
  changedSettingsOf({ name }: Agent): Record<string, unknown> {
    const own = this.cases.filter(({ via, agent }) => via === 'configuration' && agent.name === name);
    return nodeSettings(own.map(({ field }) => field));
  }

  /** From now on, these cases must have the samples of this stage. */
  assume(stage: Stage, ...vias: readonly Via[]): void {
    for (const one of this.cases) if (vias.includes(one.via)) one.stage = stage;
  }

  async write(stage: Stage): Promise<void> {
    for (const one of this.cases) one.stage = stage;
    await inBatches(this.cases, (one) => this.register(one));
  }

  /** Waits until every value is in all responses, and otherwise throws with those that are not. */
  async expectArrival(what: string): Promise<void> {
    let open: readonly Case[] = this.cases;
    let problems: readonly (readonly string[])[] = [];
    const haveArrived = async (): Promise<boolean> => {
      problems = await inBatches(open, (one) => this.problemsOf(one));
      open = open.filter((_, at) => problems[at]!.length > 0);
      return open.length === 0;
    };
    await eventually(what, haveArrived, {
      timeoutMs: ARRIVAL_MS,
      pauseMs: 250,
      details: () => problems.flat().join('\n'),
    });
  }

  close(): void {
    this.grpc.close();
  }

  /** The agents take turns with the members of a JSON text, which travels whole, and with the fields of their own nodes. */
  private add(fields: readonly Field[], via: Via): void {
    const { cases, sites } = this;
    for (const [at, field] of fields.filter(({ path }) => isSelected(path)).entries()) {
      const chosen = isPlain(field) && via !== 'configuration' ? sites : [sites[at % sites.length]!];
      for (const site of chosen) cases.push(new Case(`field-${cases.length}`, field, via, site));
    }
  }

  private register({ via, agent, registration }: Case): Promise<unknown> {
    if (via === 'catalog') return this.registerInCatalog(agent, registration);
    if (via !== 'gRPC') return this.registerWithAgent(agent, registration);
    const { check, ...request } = messageOf(registration);
    return this.call(agent, 'Register', { ...request, checks: check ? [check] : [] });
  }

  private registerInCatalog(agent: Agent, { Node, ...others }: any): Promise<unknown> {
    const { Meta: NodeMeta, ...node } = Node;
    return this.cluster.manage('PUT /v1/catalog/register', { ...node, NodeMeta, ...others }, agent);
  }

  private async registerWithAgent(agent: Agent, { Service, Check }: any): Promise<void> {
    const put = (path: string, body: object): Promise<unknown> =>
      this.cluster.manage(`PUT /v1/agent/${path}`, body, agent);
    const { Service: Name, ...service } = Service;
    await put('service/register', { ...service, Name });
    if (!Check) return;
    const { CheckID: ID, Output, ...check } = Check;
    const isProbed = 'Interval' in check || 'Timeout' in check;
    const kind = isProbed ? { TCP: `127.0.0.1:${agent.ports.http}`, Interval: '1h' } : { TTL: '1h' };
    await put('check/register', { ID, ...kind, ...check });
    if (!isProbed) await put(`check/update/${ID}`, { Status: check.Status, Output });
  }

  private async problemsOf(one: Case): Promise<readonly string[]> {
    const { name, agent, field } = one;
    const service: string = one.registration.Service.Service;
    const [row] = await this.cluster.manage(`GET /v1/health/service/${service}`, undefined, agent);
    if (one.stage === 'unset') return row ? [] : [`${one.title}: the service is not in the catalog`];
    const message = (await this.call(agent, 'Instances', { service })).instances?.[0];
    const Check = row?.Checks.find(({ CheckID }) => CheckID === name);
    const check = message?.checks?.find(({ checkId }) => checkId === name);
    if (!row || !message || (one.registration.Check && !(Check && check)))
      return [`${one.title}: the record is missing`];
    return [
      ...one.problemsIn('HTTP', valueAt({ ...row, Check }, field.path)),
      ...one.problemsIn('gRPC', valueInMessage({ ...message, check }, field.path)),
      ...(one.via === 'agent' && isPlain(field) ? one.problemsIn('the agent', await this.localValueOf(one)) : []),
    ];
  }

  /** After a restart, the catalog can still have a value that the agent has lost. */
  private async localValueOf({ name, agent, field }: Case): Promise<unknown> {
    const get = (path: string): Promise<any> => this.cluster.manage(`GET /v1/agent/${path}`, undefined, agent);
    const local = field.path.startsWith('Check.')
      ? { Check: (await get('checks'))[name] }
      : { Service: await get(`service/${name}`) };
    return valueAt(local, field.path);
  }

  private async call(agent: Agent, method: string, request: object): Promise<any> {
    const headers = { 'x-consul-token': MANAGEMENT };
    const { status, body, replay } = await this.grpc.send(
      agent,
      `tribune.catalog.v1.Catalog/${method}`,
      headers,
      request,
    );
    if (status !== 200) throw new Error(`${body}\n${replay()}`);
    return JSON.parse(body)[0];
  }
}
