import type { PieceName } from '@tribune/config';
import { COMPONENT_GRACE_MS } from '@tribune/model';
import { messageOf, type Startable } from '@tribune/platform';
import { unreported, type ComponentStatus, type RequiredServices } from '@tribune/protocol';
import type { LocalAgent } from '../local-node';
import { Absences } from './absences';
import type { AttachedProgram } from './attached-program';
import type { OwnerFiles } from './owner-files';
import type { Roster } from './roster';

const UNATTACHED = 'it responds at its address, but has not attached: it is older than 0.5.0, or lacks pieces.token';
const GRACE = `${COMPONENT_GRACE_MS / 1000} s`;

/** Watches the addresses of components that may run without attaching. */
export type Probe = (kinds: readonly PieceName[]) => RequiredServices;

/** Knows which of the node's components are there. Those of earlier versions do not attach, and count while their address responds. */
export class Presence implements Startable {
  private readonly absences: Absences;
  private readonly probes: RequiredServices | undefined;

  constructor(
    private readonly agent: LocalAgent,
    private readonly roster: Roster,
    private readonly files: OwnerFiles,
    probe: Probe | undefined,
  ) {
    const { config } = agent;
    const { all, here } = config.pieces;
    const kinds = all.filter((name) => !here.includes(name) && (name !== 'dns-gateway' || config.dns.length > 0));
    const saved = files.attendance();
    // A released layout may lack a component, or keep the owner from its port, and must not fail for that.
    this.absences = new Absences(kinds, probe ? saved : { ...saved, expected: kinds });
    this.probes = probe?.(kinds);
  }

  async start(): Promise<void> {
    await this.probes?.start();
  }

  async stop(): Promise<void> {
    await this.probes?.stop();
  }

  get missing(): readonly string[] {
    return this.absences.missing;
  }

  isUnattached(kind: string): boolean {
    return this.probes?.isReached(kind) === true && !this.hasAttached(kind);
  }

  /** Returns the components that the node should have, but that are neither among these programs nor at their fixed address. */
  awayBesides(programs: readonly AttachedProgram[]): readonly PieceName[] {
    const expected = this.absences.expected as readonly PieceName[];
    return expected.filter((kind) => !programs.some((one) => one.runs(kind)) && !this.isUnattached(kind));
  }

  observe(elapsedMs: number): void {
    const { logger } = this.agent.ports;
    const { missing: before, expected } = this.absences;
    this.absences.observe((kind) => this.roster.running(kind) !== undefined || this.isUnattached(kind), elapsedMs);
    const { missing } = this;
    if (missing.join() === before.join() && this.absences.expected.length === expected.length) return;
    for (const component of missing)
      if (!before.includes(component)) logger.error('a component is missing', { component });
    for (const component of before)
      if (!missing.includes(component)) logger.info('a component has returned', { component });
    this.files
      .saveAttendance(this.absences)
      .catch((error: unknown) => logger.warn('cannot record the missing components', { reason: messageOf(error) }));
  }

  /** Returns the status of each kind for which no attached program speaks. */
  statuses(): readonly ComponentStatus[] {
    return this.absences.expected.flatMap((kind) => {
      if (this.missing.includes(kind)) return unreported(kind, 'missing', `none has run for more than ${GRACE}`);
      if (this.hasAttached(kind)) return [];
      if (this.isUnattached(kind)) return { ...unreported(kind, 'ready', UNATTACHED), needsVolume: true };
      return unreported(kind, 'detached', `a replacement must start within ${GRACE}`);
    });
  }

  private hasAttached(kind: string): boolean {
    return this.roster.programs.some(({ hello }) => !hello.isReplica && hello.kinds.includes(kind));
  }
}
