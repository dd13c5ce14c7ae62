import type { PieceName } from '@tribune/config';
import { COMPONENT_GRACE_MS } from '@tribune/model';
import { messageOf } from '@tribune/platform';
import { unreported, type ComponentStatus } from '@tribune/protocol';
import type { LocalAgent } from '../local-node';
import { Absences } from './absences';
import type { AttachedProgram } from './attached-program';
import type { OwnerFiles } from './owner-files';
import type { Roster } from './roster';

const GRACE = `${COMPONENT_GRACE_MS / 1000} s`;

/** Knows which of the node's components are there. */
export class Presence {
  private readonly expected: readonly PieceName[];
  private readonly absences: Absences;

  constructor(
    private readonly agent: LocalAgent,
    private readonly roster: Roster,
    private readonly files: OwnerFiles,
  ) {
    const { config } = agent;
    const { all, here } = config.pieces;
    this.expected = all.filter((name) => !here.includes(name) && (name !== 'dns-gateway' || config.dns.length > 0));
    this.absences = new Absences(this.expected, files.missing());
  }

  get missing(): readonly string[] {
    return this.absences.missing;
  }

  /** Returns the components that the node should have, but that are not among these programs. */
  awayBesides(programs: readonly AttachedProgram[]): readonly PieceName[] {
    return this.expected.filter((kind) => !programs.some((one) => one.runs(kind)));
  }

  observe(elapsedMs: number): void {
    const { logger } = this.agent.ports;
    const before = this.missing;
    this.absences.observe((kind) => this.roster.running(kind) !== undefined, elapsedMs);
    const { missing } = this;
    if (missing.join() === before.join()) return;
    for (const component of missing)
      if (!before.includes(component)) logger.error('a component is missing', { component });
    for (const component of before)
      if (!missing.includes(component)) logger.info('a component has returned', { component });
    this.files
      .saveAttendance(this.expected, missing)
      .catch((error: unknown) => logger.warn('cannot record the missing components', { reason: messageOf(error) }));
  }

  /** Returns the status of each kind for which no attached program speaks. */
  statuses(): readonly ComponentStatus[] {
    return this.expected.flatMap((kind) => {
      if (this.missing.includes(kind)) return unreported(kind, 'missing', `none has run for more than ${GRACE}`);
      if (this.hasAttached(kind)) return [];
      return unreported(kind, 'detached', `a replacement must start within ${GRACE}`);
    });
  }

  private hasAttached(kind: string): boolean {
    return this.roster.programs.some(({ hello }) => !hello.isReplica && hello.kinds.includes(kind));
  }
}
