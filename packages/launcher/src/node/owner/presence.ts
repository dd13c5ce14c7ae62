import { COMPONENT_GRACE_MS } from '@tribune/model';
import { messageOf, silentLogger, type Startable } from '@tribune/platform';
import { RequiredServices, unreported, type ComponentStatus } from '@tribune/protocol';
import { PIECE_SERVICES, settingsAt } from '../../composition/piece-channel';
import type { LocalAgent } from '../local-node';
import { Absences } from './absences';
import type { OwnerFiles } from './owner-files';
import type { Roster } from './roster';

const UNATTACHED = 'it responds at its address, but has not attached: it is older than 0.5.0, or lacks pieces.token';
const GRACE = `${COMPONENT_GRACE_MS / 1000} s`;

/** Knows which of the node's components are there. Those of earlier versions do not attach, and count while their address responds. */
export class Presence implements Startable {
  private readonly absences: Absences;
  private readonly probes: RequiredServices;

  constructor(
    private readonly agent: LocalAgent,
    private readonly roster: Roster,
    private readonly files: OwnerFiles,
  ) {
    const { config, ports } = agent;
    const { all, here, hasFixedAddresses, addresses } = config.pieces;
    const kinds = all.filter((name) => !here.includes(name) && (name !== 'dns-gateway' || config.dns.length > 0));
    const saved = files.attendance();
    // A released layout may lack a component, or keep the owner from its port, and must not fail for that.
    this.absences = new Absences(kinds, hasFixedAddresses ? saved : { ...saved, expected: kinds });
    const probed = (hasFixedAddresses ? kinds : []).map((name) => ({
      ...settingsAt(agent, name, addresses[name]),
      name,
      addresses: [addresses[name]],
      service: PIECE_SERVICES[name],
    }));
    this.probes = new RequiredServices(probed, { clock: ports.clock, logger: silentLogger });
  }

  start(): Promise<void> {
    return this.probes.start();
  }

  stop(): Promise<void> {
    return this.probes.stop();
  }

  get missing(): readonly string[] {
    return this.absences.missing;
  }

  isUnattached(kind: string): boolean {
    return this.probes.isReached(kind) && !this.hasAttached(kind);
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
