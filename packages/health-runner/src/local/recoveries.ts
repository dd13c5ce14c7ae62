import { isMaintenance, overrideKind, overrideName, type Override } from '@tribune/model';
import type { Clock, Logger } from '@tribune/platform';
import { overrideFrom, overrideOf, type View } from '@tribune/state-store';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { LocalChange, LocalState } from './local-state';

export interface RecoveriesCollaborators {
  readonly node: () => StoredName;
  readonly local: LocalState;
  readonly view: Pick<View, 'tables'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** What the agent has seen of one instance. */
interface Course {
  severity: number;
  /** An operator has drained the instance or its node, or put one of them in maintenance. */
  isWithheld: boolean;
  /** Checks begin as critical, so the first improvement is usually just the start of the instance. */
  hasStarted: boolean;
  recoveredMs: number;
  /** `index` tells it from the next one. */
  removal?: { readonly index: number; hasEnded: boolean; isRegistered?: boolean } | undefined;
}

/** A clean-up job reads the health first, and the instance can recover before its removal arrives. */
const RACE_MS = 10_000;

const severityOf = (status: string): number => (status === 'passing' ? 0 : status === 'warning' ? 1 : 2);

const withholds = (override?: Override): boolean => override?.drain === true || override?.maintenance === true;

/** Ends the removals that came through Consul's routes when their instance recovers, or its drain or maintenance ends. */
export class Recoveries {
  private readonly courses = new Map<StoredName, Course>();

  constructor(private readonly collaborators: RecoveriesCollaborators) {
    collaborators.local.follow((change) => this.handle(change));
  }

  /** Returns whether the instance is removed until it recovers. */
  isAwaited(id: StoredName): boolean {
    const removal = this.courses.get(id)?.removal;
    return removal?.hasEnded === false && !removal.isRegistered;
  }

  /** A registration ends a removal, but its first heartbeat can arrive before the view shows that. */
  noteRegistration(id: StoredName): void {
    const removal = this.courses.get(id)?.removal;
    if (removal) removal.isRegistered = true;
  }

  /** Returns whether the catalog still has a removal that the instance has recovered from. */
  hasRecovered(id: StoredName): boolean {
    return this.courses.get(id)?.removal?.hasEnded === true;
  }

  private handle(change: LocalChange): void {
    const { local } = this.collaborators;
    if (change.kind === 'check' && change.what === 'output') return;
    if (change.kind === 'service' && !local.service(change.id)) return void this.courses.delete(change.id);
    const changed = change.kind === 'overrides' ? NO_NAME : change.kind === 'check' ? change.serviceId : change.id;
    const services = changed === NO_NAME ? local.services() : [local.service(changed) ?? []].flat();
    if (services.filter(({ id }) => this.review(id)).length > 0) local.noteOverrides();
  }

  /** Returns whether a removal ends now. */
  private review(id: StoredName): boolean {
    const { view, node, clock, logger } = this.collaborators;
    const course = this.advance(id);
    const row = view.tables.entries.get(overrideKind(node()), overrideName(id));
    const removedAs = row && overrideFrom(row).removedAs;
    const isNewRemoval = removedAs !== undefined && course.removal?.index !== row?.createIndex;
    this.followOverrides(id, course, isNewRemoval);
    if (!row || !removedAs) {
      course.removal = undefined;
      return false;
    }
    if (course.removal?.index !== row.createIndex) {
      course.removal = { index: row.createIndex, hasEnded: false };
      logger.warn('Service was removed from the catalog, until it recovers or is registered again', { service: id });
    }
    const isBetter = !course.isWithheld && course.severity < severityOf(removedAs);
    const hasRecovered = isBetter || clock.monotonicMs() - course.recoveredMs < RACE_MS;
    if (course.removal.hasEnded || !hasRecovered) return false;
    logger.info('Removed service has recovered', { service: id });
    course.removal.hasEnded = true;
    course.recoveredMs = -Infinity;
    return true;
  }

  private followOverrides(id: StoredName, course: Course, isNewRemoval: boolean): void {
    const isWithheld = [NO_NAME, id].some((subject) => withholds(this.overrideOf(subject)));
    // Below cluster level 8 a removal replaces the drain, which is no recovery.
    if (course.isWithheld && !isWithheld && !isNewRemoval && course.severity < severityOf('critical'))
      course.recoveredMs = this.collaborators.clock.monotonicMs();
    else if (isWithheld && !course.isWithheld) course.recoveredMs = -Infinity;
    course.isWithheld = isWithheld;
  }

  private overrideOf(id: StoredName): Override | undefined {
    const { view, node } = this.collaborators;
    return overrideOf(view.tables, node(), id);
  }

  /** The agent's own maintenance does not count if an operator has ended it at a server. */
  private checksOf(id: StoredName): ReturnType<LocalState['checksOf']> {
    const checks = this.collaborators.local.checksOf(id);
    return this.overrideOf(id)?.maintenance === false
      ? checks.filter((one) => !isMaintenance({ checkId: one.id }))
      : checks;
  }

  private advance(id: StoredName): Course {
    const { local, clock } = this.collaborators;
    const checks = [...this.checksOf(NO_NAME), ...this.checksOf(id)];
    const severity = checks.reduce((worst, { state }) => Math.max(worst, severityOf(state.status)), 0);
    const course = this.courses.get(id) ?? { severity, isWithheld: false, hasStarted: false, recoveredMs: -Infinity };
    if (severity > course.severity) course.recoveredMs = -Infinity;
    else if (severity < course.severity && (course.hasStarted || course.removal))
      course.recoveredMs = clock.monotonicMs();
    course.hasStarted ||= severity < severityOf('critical') && local.checksOf(id).length > 0;
    course.severity = severity;
    this.courses.set(id, course);
    return course;
  }
}
