import { isDeepStrictEqual } from 'node:util';
import { PIECES, type AgentConfig } from '@tribune/config';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import type {
  AttachingCaller,
  ComponentHello,
  ComponentMessage,
  ComponentReport,
  ComponentRequest,
  Detachment,
  NodeListener,
  NodeStream,
  OwnerMessage,
} from '@tribune/protocol';
import { SILENCE_MS_MAX } from '@tribune/protocol/node';
import { clearanceOf, denied, refusalOf, type Clearance } from './admission';
import { AttachedProgram, type UnnumberedState } from './attached-program';
import type { OwnerFiles } from './owner-files';

export interface RosterCollaborators {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly files: OwnerFiles;
  readonly stateFor: (program: AttachedProgram) => UnnumberedState;
  readonly respond: (program: AttachedProgram, request: ComponentRequest) => Promise<readonly string[]>;
  /** A program that has `pieces.token` brings the tokens that it has got before. */
  readonly recovered: (hello: ComponentHello) => void;
  /** A program has attached, detached or reported something new. */
  readonly changed: () => void;
}

interface Connection {
  readonly stream: NodeStream<OwnerMessage>;
  readonly host: string;
  readonly clearance: Clearance;
  silentMs: number;
  requests: number;
  program?: AttachedProgram;
}

/** One program can have this many requests in progress. */
const REQUESTS_MAX = 64;
/** A program that has lost its stream, or its owner, has this long to attach again before a standby may take its place. */
const RESERVED_MS = 3_000;
const REFUSALS_MAX = 64;
const NO_TOKEN = 'neither pieces.token nor pieces.dns-gateway.token of the owner matches the token of this component';

/** The owner's side of the streams of `node.v1`. */
export class Roster {
  private readonly connections = new Set<Connection>();
  /** When a started component of each kind has last reported. */
  private readonly seenMs = new Map<string, number>();
  private readonly reservedMs = new Map<string, number>(PIECES.map((kind) => [kind, RESERVED_MS]));
  private readonly refusals = new Set<string>();
  private readonly beganMs: number;

  constructor(
    private readonly config: AgentConfig,
    private readonly collaborators: RosterCollaborators,
  ) {
    this.beganMs = collaborators.clock.monotonicMs();
  }

  /** The oldest comes first. */
  get programs(): readonly AttachedProgram[] {
    return [...this.connections].flatMap(({ program }) => program ?? []);
  }

  running(kind: string): AttachedProgram | undefined {
    return this.programs.find((program) => program.runs(kind));
  }

  accept(stream: NodeStream<OwnerMessage>, caller: AttachingCaller): NodeListener<ComponentMessage> {
    const clearance = clearanceOf(this.config, caller);
    const connection: Connection = { stream, host: caller.host, clearance, silentMs: 0, requests: 0 };
    if (clearance === 'none') queueMicrotask(() => stream.end(denied(NO_TOKEN)));
    else this.connections.add(connection);
    return {
      receive: (message) => this.connections.has(connection) && this.receive(connection, message),
      ended: ({ reason }) => this.remove(connection, reason),
    };
  }

  /** Ends the streams that have been silent for too long. */
  tick(elapsedMs: number): void {
    for (const [kind, leftMs] of this.reservedMs)
      if (leftMs > elapsedMs) this.reservedMs.set(kind, leftMs - elapsedMs);
      else this.reservedMs.delete(kind);
    for (const connection of this.connections) {
      // The last message may have arrived at the very end of the first interval.
      if (connection.silentMs >= SILENCE_MS_MAX) connection.stream.end({ cause: 'lost', reason: 'it does not report' });
      connection.silentMs += elapsedMs;
    }
  }

  close(): void {
    const streams = [...this.connections].map(({ stream }) => stream);
    this.connections.clear();
    for (const stream of streams) stream.end({ cause: 'lost', reason: 'the owner is stopping' });
  }

  private receive(connection: Connection, { hello, report, request }: ComponentMessage): void {
    const { program, stream } = connection;
    connection.silentMs = 0;
    if (!program) {
      if (!hello?.report) return stream.end(denied('the first message must be a hello'));
      this.admit(connection, hello, hello.report).catch((error: unknown) =>
        stream.end({ cause: 'lost', reason: `the owner cannot use its data_dir: ${messageOf(error)}` }),
      );
    } else if (report) this.noteReport(program, report);
    else if (request && program.isWelcome) void this.answer(connection, program, request);
  }

  private async admit(connection: Connection, hello: ComponentHello, report: ComponentReport): Promise<void> {
    const { clock, logger, files, stateFor, recovered, changed } = this.collaborators;
    const { stream, host, clearance } = connection;
    const former = this.programs.find((one) => one.hello.instance === hello.instance);
    const others = this.programs.filter((one) => one !== former).map((one) => one.hello);
    const refusal = refusalOf(hello, clearance, this.config, others, [...this.reservedMs.keys()]);
    if (refusal) return this.refuse(connection, refusal);
    former?.stream.end({ cause: 'lost', reason: 'it has attached again' });
    const program = (connection.program = new AttachedProgram(hello, report, host, stream));
    const share = await files.read(hello);
    if (!this.connections.has(connection)) return;
    if (hello.isRunning && !share.isCopyCurrent)
      return stream.end({ cause: 'superseded', reason: `another ${hello.kinds.join()} has run meanwhile` });
    if (clearance === 'any' && !hello.isReplica) recovered(hello);
    const absentMs =
      clock.monotonicMs() - Math.max(...hello.kinds.map((kind) => this.seenMs.get(kind) ?? this.beganMs));
    program.welcome({ ...share, absentMs }, stateFor(program));
    logger.info('a component has attached', { component: hello.kinds.join(), host, version: hello.version });
    changed();
  }

  /** A refused program tries again every second, so each reason is logged only once. */
  private refuse({ stream, host }: Connection, refusal: Detachment): void {
    const { cause, reason } = refusal;
    if (cause === 'denied' && !this.refusals.has(reason) && this.refusals.size < REFUSALS_MAX) {
      this.refusals.add(reason);
      this.collaborators.logger.warn('component refused', { host, reason });
    }
    stream.end(refusal);
  }

  private noteReport(program: AttachedProgram, report: ComponentReport): void {
    const { clock, changed } = this.collaborators;
    const isNew = !isDeepStrictEqual({ ...report, sentMs: 0 }, { ...program.report, sentMs: 0 });
    program.report = report;
    program.stream.send({ echoMs: report.sentMs });
    for (const kind of program.hello.kinds) if (program.runs(kind)) this.seenMs.set(kind, clock.monotonicMs());
    if (isNew) changed();
  }

  private async answer(
    connection: Connection,
    program: AttachedProgram,
    { id, ...request }: NonNullable<ComponentMessage['request']>,
  ): Promise<void> {
    try {
      if (++connection.requests > REQUESTS_MAX) throw new Error('the owner has too many requests of this component');
      const results = await this.collaborators.respond(program, request);
      connection.stream.send({ response: { id, error: '', results } });
    } catch (error) {
      connection.stream.send({ response: { id, error: messageOf(error), results: [] } });
    } finally {
      connection.requests--;
    }
  }

  private remove(connection: Connection, reason: string): void {
    const { program, host } = connection;
    if (!this.connections.delete(connection) || !program) return;
    for (const kind of program.hello.kinds) this.reservedMs.set(kind, RESERVED_MS);
    this.collaborators.logger.info('a component has detached', { component: program.hello.kinds.join(), host, reason });
    this.collaborators.changed();
  }
}
