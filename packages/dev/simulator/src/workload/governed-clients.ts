import { policyEntry, tokenEntry } from '@tribune/acl';
import { KEY_PROPOSAL, KEY_RULES } from '@tribune/model';
import { sleep, type Clock, type Random } from '@tribune/platform';
import { testAdmission, type Admit } from '@tribune/raft-core/testing';
import type { Command } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { APPROVED_KEY, type JudgedWrite, type TokenLife } from '../checkers/admission';
import type { SimServer } from '../world/sim-server';

interface World {
  readonly clock: Clock;
  readonly random: Random;
  readonly servers: readonly SimServer[];
}

const POLICY = 'all-keys';
const [AUTHOR, APPROVER] = ['author', 'approver'];
const TIMEOUT_MS = 250;
const RETRY_MS_MAX = 8;
const ROUND_MS_MAX = 120;
const COMPARISON_MS_MAX = 10;
/** Writers use the tokens and the prefixes of so many recent rounds. */
const RECENT = 6;
/** The checkers read the log as plain commands. */
const NO_STAMPS = { add: (command: Uint8Array): Uint8Array => command };

/** An operator who deletes tokens and adds rules, two people who approve values, and writers who keep trying. */
export class GovernedClients {
  readonly writes = new Map<string, JudgedWrite>();
  readonly counts = { deletions: 0, rules: 0, approvals: 0, accepted: 0, refused: 0 };
  isOver = false;
  private readonly tokens: TokenLife[] = [];
  private readonly rules: { addedMs: number }[] = [];
  private readonly admissions = new WeakMap<object, Admit>();

  constructor(private readonly world: World) {}

  async run(writers: number): Promise<void> {
    const Rules = 'key_prefix "" { policy = "write" }';
    await this.insist({ type: 'entry-set', ...policyEntry({ ID: POLICY, Name: POLICY, Description: '', Rules }) });
    for (const name of [AUTHOR, APPROVER]) await this.insist({ type: 'entry-set', ...tokenOf(name) });
    await this.insist(ruleFor(APPROVED_KEY, { NeedsApproval: true }));
    const steps = [() => this.operate(), () => this.approve(), () => this.rewrite()];
    for (let i = 0; i < writers; i++) steps.push(() => this.writeSome());
    for (const server of this.world.servers) server.onElected = () => this.writeAllAt(server);
    await Promise.all(steps.map((step) => this.repeat(step)));
  }

  private async repeat(step: () => Promise<void>): Promise<void> {
    while (!this.isOver) {
      await step();
      await this.pause(RETRY_MS_MAX);
    }
  }

  /** A round creates a token, deletes the one before it, and gives a prefix a rule. */
  private async operate(): Promise<void> {
    const round = this.tokens.push({ createdMs: Infinity, deletionBeganMs: Infinity, deletedMs: Infinity }) - 1;
    this.rules.push({ addedMs: Infinity });
    // A repeated creation that arrives late must not bring a deleted token back.
    this.tokens[round]!.createdMs = await this.insist({ type: 'entry-set', ...tokenOf(`t${round}`), cas: 0 });
    await this.pause(ROUND_MS_MAX);
    const former = this.tokens[round - 1];
    if (former) {
      const { kind, name } = tokenOf(`t${round - 1}`);
      former.deletionBeganMs = this.world.clock.monotonicMs();
      former.deletedMs = await this.insist({ type: 'entry-delete', kind, name });
      this.counts.deletions++;
    }
    await this.pause(ROUND_MS_MAX);
    const rule = round % 2 === 0 ? { Schema: { type: 'integer' } } : { NeedsApproval: true };
    this.rules[round]!.addedMs = await this.insist(ruleFor(`r${round}/`, rule));
    this.counts.rules++;
  }

  private async writeSome(): Promise<void> {
    const { random, servers } = this.world;
    const recent = (): number => Math.max(0, this.tokens.length - 1 - random.integer(RECENT) * random.integer(2));
    // A request to a paused server waits in its socket, and is read when the server continues.
    const paused = servers.find(({ core, isServing }) => core?.role === 'leader' && !isServing);
    if (paused) this.writeLater(paused, this.tokens.length - 1, recent());
    await this.write(this.anyLeader(), recent(), recent());
  }

  /** Writes that have waited for a leader arrive at the moment of its election. */
  private writeAllAt(server: SimServer): void {
    const newest = this.tokens.length - 1;
    for (let round = Math.max(0, newest - RECENT); round <= newest; round++) this.writeLater(server, round, round);
  }

  private writeLater(server: SimServer, tokenRound: number, ruleRound: number): void {
    server.clock!.setTimer(0, () => void this.write(server, tokenRound, ruleRound));
  }

  private async write(server: SimServer | undefined, tokenRound: number, ruleRound: number): Promise<void> {
    const { clock } = this.world;
    const value = `value ${this.writes.size}`;
    const write: JudgedWrite = {
      token: this.tokens[tokenRound]!,
      rule: this.rules[ruleRound]!,
      beganMs: clock.monotonicMs(),
    };
    this.writes.set(value, write);
    const verdict = await this.send(setTo(`r${ruleRound}/key`, value), `t${tokenRound}`, server);
    if (verdict?.kind === 'applied') this.counts.accepted++;
    if (verdict?.kind === 'refused') this.counts.refused++;
    if (verdict?.kind === 'refused' && verdict.denied) write.deniedMs = clock.monotonicMs();
  }

  private async approve(): Promise<void> {
    const row = this.anyLeader()?.machine!.row(APPROVED_KEY);
    const value = String(Number(Buffer.from(row?.value ?? '0').toString()) + 1);
    const Value = Buffer.from(value).toString('base64');
    const change = { Value, Flags: '0', Base: row?.modifyIndex ?? 0, Author: AUTHOR, Person: AUTHOR };
    await this.send(
      { type: 'entry-set', kind: KEY_PROPOSAL, name: inDefaultTenant(APPROVED_KEY), value: JSON.stringify(change) },
      AUTHOR,
    );
    if ((await this.send(setTo(APPROVED_KEY, value), APPROVER))?.kind === 'applied') this.counts.approvals++;
  }

  /** A tool regularly writes the value that it knows. */
  private async rewrite(): Promise<void> {
    const row = this.anyLeader()?.machine!.row(APPROVED_KEY);
    if (row) await this.send(setTo(APPROVED_KEY, Buffer.from(row.value).toString()), AUTHOR);
  }

  /** Repeats a command of the operator until it is acknowledged, and returns that time. */
  private async insist(command: Command): Promise<number> {
    while (!this.isOver) {
      if ((await this.send(command))?.kind === 'applied') return this.world.clock.monotonicMs();
      await this.pause(RETRY_MS_MAX);
    }
    return Infinity;
  }

  private async send(
    command: Command,
    token?: string,
    server = this.anyLeader(),
  ): Promise<Exclude<Awaited<ReturnType<Admit>>, string> | void> {
    if (!server?.node) return undefined;
    const verdict = await Promise.race([this.admissionOf(server)(command, token), sleep(this.world.clock, TIMEOUT_MS)]);
    return typeof verdict === 'string' ? undefined : verdict;
  }

  /** Clients reach a server from the moment of its election, and also one that was replaced without knowing it. */
  private anyLeader(): SimServer | undefined {
    const leaders = this.world.servers.filter(({ isServing, core }) => isServing && core!.role === 'leader');
    return leaders.length === 0 ? undefined : leaders[this.world.random.integer(leaders.length)];
  }

  private admissionOf({ node, machine, clock }: SimServer): Admit {
    const known = this.admissions.get(node!);
    if (known) return known;
    // The comparison stands for the thread of a server, which takes its time, too. No value of the writers is an integer.
    const problemOf = (): Promise<string> =>
      sleep(clock!, this.world.random.next() * COMPARISON_MS_MAX).then(() => 'it must be integer');
    const schemas = { problemOf, stop: async () => undefined };
    const admit = testAdmission({ node: node!, view: machine!.view, clock: clock!, schemas, stamps: NO_STAMPS });
    this.admissions.set(node!, admit);
    return admit;
  }

  private pause(msMax: number): Promise<void> {
    return sleep(this.world.clock, this.world.random.next() * msMax);
  }
}

const tokenOf = (name: string): ReturnType<typeof tokenEntry> =>
  tokenEntry({
    AccessorID: name,
    SecretID: name,
    Description: '',
    Local: false,
    CreateTime: '',
    Policies: [{ ID: POLICY }],
  });

const ruleFor = (Keys: string, rule: object): Command => ({
  type: 'entry-set',
  kind: KEY_RULES,
  name: inDefaultTenant(Keys),
  value: JSON.stringify({ Kind: KEY_RULES, Name: Keys, Keys, ...rule }),
});

const setTo = (key: string, value: string): Command => ({
  type: 'kv',
  operation: { verb: 'set', key: inDefaultTenant(key), value: Buffer.from(value), flags: 0n },
});
