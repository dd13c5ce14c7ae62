import { parseAddress } from '@tribune/agent-client/address';
import { HttpClient } from '@tribune/agent-client/http-client';
import type { HttpSettings } from '@tribune/agent-client/settings';
import { withRehearsalServer, type RehearsalServer } from '@tribune/launcher';
import { foregroundClock, sleep } from '@tribune/platform/clock';
import { CommandError, withContext } from '../../../errors/command-error';
import { withProgress } from '../../../terminal/progress';
import type { Terminal } from '../../../terminal/terminal';
import { stateOfCluster, type DatacenterState } from '../datacenter-state';
import { ANONYMOUS, callerNamed } from './callers';
import { NO_DNS, type ConsulServer } from './consul-server';
import { askDns } from './dns-answers';
import { DnsConnections } from '../../../network/dns-connections';
import { dnsQuestions } from './dns-questions';
import { httpRespondent } from './http-answers';
import { httpQuestions } from './http-questions';
import type { Mismatch } from './mismatches';
import type { Caller, Question, Respondent } from './question';
import { askBoth, CONCURRENCY, settle, type Round } from './rounds';
import { subjectsOf } from './subjects';

export interface RehearsalPlan {
  readonly settings: HttpSettings;
  readonly server: ConsulServer;
  /** The accessor IDs that `-as` and `-dns-as` name. The latter is '' for the agent's default token. */
  readonly accessors: readonly string[];
  readonly dnsAccessor: string;
  readonly ignoredPrefixes: readonly string[];
  readonly perSecond: number;
}

export interface Outcome extends Omit<Round, 'mismatches'>, Pick<DatacenterState, 'index' | 'unsupported'> {
  readonly hasTenants: boolean;
  readonly questions: number;
  readonly differences: readonly Mismatch[];
  /** These records were written after both snapshots. */
  readonly changing: readonly Mismatch[];
}

/** Asks Consul and a local copy of its state the same questions. It sends Consul only GET requests and DNS queries. */
export class Rehearsal {
  private readonly client: HttpClient;
  private readonly signal: AbortSignal;
  private dnsToken: string;

  constructor(
    private readonly plan: RehearsalPlan,
    private readonly terminal: Terminal,
  ) {
    this.client = new HttpClient(plan.settings);
    this.dnsToken = plan.server.defaultToken;
    // From here on, Ctrl-C lets the temporary files be removed.
    this.signal = terminal.interrupted();
  }

  async run(): Promise<Outcome> {
    const { mismatches, ...first } = await this.firstRound();
    const doubted = [...new Set(mismatches.map(({ question }) => question))];
    const second = doubted.length > 0 ? await this.round(await stateOfCluster(this.client), doubted) : undefined;
    return { ...first, ...settle(mismatches, second?.mismatches ?? []) };
  }

  /** The state ends with this call, so that only one is in memory. */
  private async firstRound(): Promise<Round & Omit<Outcome, 'differences' | 'changing'>> {
    const { server, dnsAccessor, ignoredPrefixes } = this.plan;
    const state = await stateOfCluster(this.client);
    const { tables, index, unsupported } = state;
    if (dnsAccessor !== '') this.dnsToken = callerNamed(tables, '-dns-as', dnsAccessor).secret;
    const subjects = subjectsOf(tables, ignoredPrefixes);
    const ofDns = server.dns ? dnsQuestions(subjects, server.dns.domain) : [];
    const ofHttp = httpQuestions(subjects, this.callers(state));
    // One DNS query comes first, so that a wrong address is noticed at once.
    const questions = [...ofDns.slice(0, 1), ...ofHttp, ...ofDns.slice(1)];
    const round = await this.round(state, questions);
    return { ...round, index, unsupported, hasTenants: subjects.hasTenants, questions: questions.length };
  }

  private get ownToken(): string {
    return this.plan.settings.token || this.plan.server.defaultToken;
  }

  private callers({ tables }: DatacenterState): readonly Caller[] {
    if (!this.plan.server.hasAcls) return [{ name: '', secret: '' }];
    const named = this.plan.accessors.map((accessor) => callerNamed(tables, '-as', accessor));
    const all = [{ name: 'management', secret: this.ownToken }, ANONYMOUS, ...named];
    return [...new Map(all.map((caller) => [caller.secret, caller])).values()];
  }

  private async round({ view }: DatacenterState, questions: readonly Question[]): Promise<Round> {
    const { shown: agent, dns } = this.plan.server;
    const connections = dns && new DnsConnections({ host: dns.host, port: dns.port });
    const consul = this.respondent(this.client, (message) =>
      withContext(`Error asking Consul's DNS over TCP (-dns-addr takes another address, or "${NO_DNS}")`, () =>
        connections!.exchange(message),
      ),
    );
    const options = { view, agent, managementToken: this.ownToken, dnsToken: this.dnsToken };
    return withContext('Error during the rehearsal', () =>
      withRehearsalServer(options, (local) =>
        withProgress(this.terminal, { title: 'Asking', unit: 'questions', total: questions.length }, (advance) =>
          askBoth(questions, {
            consul,
            tribune: this.respondent(this.clientOf(local), local.answerDns),
            turn: this.pace(advance),
          }),
        ),
      ),
    ).finally(() => connections?.close());
  }

  private clientOf({ socketPath }: RehearsalServer): HttpClient {
    return new HttpClient({ ...this.plan.settings, address: parseAddress(`unix://${socketPath}`, false), auth: '' });
  }

  private respondent(client: HttpClient, exchange: RehearsalServer['answerDns']): Respondent {
    const askHttp = httpRespondent(client, CONCURRENCY);
    return (question) =>
      question.kind === 'dns' ? askDns(exchange, question, this.plan.server.dns!) : askHttp(question);
  }

  private pace(advance: (count: number) => void): () => Promise<void> {
    let nextMs = 0;
    return async () => {
      const nowMs = performance.now();
      nextMs = Math.max(nowMs, nextMs + 1000 / this.plan.perSecond);
      if (nextMs - nowMs >= 1) await sleep(foregroundClock, nextMs - nowMs);
      if (this.signal.aborted) throw new CommandError('The rehearsal was interrupted');
      advance(1);
    };
  }
}
