import { namespaceOfEntry, PARTITION, TENANCY } from '@tribune/model';
import {
  forecast,
  hasTenants,
  namespaceOf,
  RESOURCES,
  type Command,
  type Delta,
  type EntryDeleteCommand,
  type EntrySetCommand,
  type View,
} from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import { isOfServer, refused, type Finding, type Write } from '../write';
import { demandOf } from './demand';
import { Holds, Unapplied } from './holds';
import { invalid, parseTenants, writesTenant, type ParsedTenants } from './parse-tenants';
import { Quotas, takesLock, type Claim } from './quotas';
import { obstacleToDisabling, obstacleToEnabling } from './switch-rules';
import { absenceOf, conflictOf, malformation } from './tenant-rules';

export interface TenantAdmissionParts {
  readonly view: View;
  readonly isSecondary: boolean;
  /** Counts a write for the request rate of a namespace, and says why it is refused. */
  readonly refusalByRate: (tenant: Tenant) => string | undefined;
  /** Is called for each write that a quota refuses. */
  readonly exceeded: () => void;
}

const EVERYTHING = ['everything'];
/** Writes of partitions run one at a time, because their number is limited. */
const PARTITIONS = 'partitions';
const scopesOf = ({ partition, namespace }: Tenant): string[] => [`/${partition}`, `/${partition}/${namespace}`];
const quotaScopeOf = ({ tenant }: Claim): string => `quota/${tenant.partition}/${tenant.namespace}`;

/**
 * Checks the switch, namespaces, partitions and quotas. This is the last check, so a write that passes it enters the log. It judges by the
 * applied tables, and makes a write wait while an unapplied one could change its verdict.
 */
export class TenantAdmission {
  private readonly holds = new Holds();
  private readonly unapplied = new Unapplied();
  private readonly quotas: Quotas;

  constructor(private readonly parts: TenantAdmissionParts) {
    this.quotas = new Quotas(parts.view);
  }

  findingOn(write: Write, hasAcls: boolean): Finding {
    const finding = (this.holds.isEmpty ? undefined : this.holds.endOf(EVERYTHING)) ?? this.judge(write, hasAcls);
    if (finding !== undefined) return finding;
    write.isInLog = true;
    this.unapplied.add();
    return undefined;
  }

  /** The write has its verdict, or passes all checks again. */
  leave(write: Write): void {
    if (!this.holds.isEmpty) this.holds.release(write);
    if (!write.isInLog) return;
    write.isInLog = false;
    this.quotas.release(write);
    this.unapplied.remove();
  }

  private judge(write: Write, hasAcls: boolean): Finding {
    const { kind } = write;
    if (kind === TENANCY.kind) return this.judgeSwitch(write);
    // A snapshot can have other tenants, or another position of the switch.
    if (kind === 'restore-commit') return void this.holds.take(write, EVERYTHING);
    const parsed = parseTenants(write, this.parts.view.tables);
    if ('kind' in parsed) return parsed;
    return writesTenant(write) ? this.judgeTenant(write) : this.judgeRows(write, parsed, hasAcls);
  }

  private judgeSwitch(write: Write): Finding {
    const command = write.command as EntrySetCommand | EntryDeleteCommand;
    const enables = command.type === 'entry-set';
    if (command.name !== TENANCY.name || (enables && command.session))
      return invalid('invalid command: not the tenancy switch');
    const { tables } = this.parts.view;
    if (enables === hasTenants(tables)) return undefined;
    this.holds.take(write, EVERYTHING);
    if (!this.unapplied.isEmpty) return this.unapplied.drained();
    const obstacle = enables ? obstacleToEnabling(tables) : obstacleToDisabling(tables);
    return obstacle === undefined ? undefined : invalid(obstacle);
  }

  private judgeTenant(write: Write): Finding {
    const command = write.command as EntrySetCommand | EntryDeleteCommand;
    const { kind, name } = command;
    if (command.type === 'entry-delete' && write.source !== 'leader')
      return invalid(`invalid command: a ${kind} is deleted by setting DeletedAt`);
    if (kind === PARTITION && this.parts.isSecondary && write.source !== 'leader')
      return invalid('admin partitions exist only in the primary datacenter');
    const problem = command.type === 'entry-set' ? malformation(command) : undefined;
    if (problem !== undefined) return invalid(problem);
    const scopes = kind === PARTITION ? [PARTITIONS, `/${name}`] : scopesOf(namespaceOfEntry(name));
    const earlier = this.holds.endOf(scopes);
    if (earlier) return earlier;
    const conflict = command.type === 'entry-set' ? conflictOf(this.parts.view.tables, command) : undefined;
    if (conflict !== undefined) return refused(conflict, false);
    // A namespace does not hold its partition, so that the partition's other namespaces need not wait.
    return void this.holds.take(write, kind === PARTITION ? scopes : scopes.slice(1));
  }

  private judgeRows(write: Write, { written, payers }: ParsedTenants, hasAcls: boolean): Finding {
    const { tables } = this.parts.view;
    const earlier = this.holds.isEmpty ? undefined : this.holds.endOf(written.flatMap(scopesOf));
    if (earlier) return earlier;
    for (const tenant of written) {
      const absence = absenceOf(tables, tenant);
      if (absence !== undefined) return refused(absence, false);
    }
    if (payers.length === 0 || write.source === 'leader') return undefined;
    // The entries of the servers count as usage, but replication and the duties must not stop at a team's quota.
    if (write.command.type === 'entry-set' && isOfServer(write, hasAcls, tables)) return undefined;
    return this.judgeQuotas(write, payers);
  }

  private judgeQuotas(write: Write, payers: readonly Tenant[]): Finding {
    const { tables } = this.parts.view;
    const claims: Claim[] = [];
    let deltas: readonly Delta[] | undefined;
    for (const tenant of payers) {
      const quota = namespaceOf(tables, tenant)?.Quota;
      if (quota)
        claims.push({
          tenant,
          quota,
          isLock: takesLock(write.command),
          ...demandOf((deltas ??= forecast(tables, write.command)), tenant, tables),
        });
    }
    if (claims.length === 0) return undefined;
    const isTooLarge = claims.some((claim) => this.quotas.excessOf(claim) !== undefined);
    return isTooLarge && write.shortenOutputs(tables)
      ? this.judgeQuotas(write, payers)
      : this.judgeClaims(write, claims);
  }

  private judgeClaims(write: Write, all: readonly Claim[]): Finding {
    const { quotas, holds } = this;
    const claims = all.filter(({ written }) => RESOURCES.some((one) => written[one] > 0));
    const earlier = holds.endOf(claims.map(quotaScopeOf));
    if (earlier) return earlier;
    const excess = claims.map((claim) => quotas.excessOf(claim)).find(Boolean);
    if (excess !== undefined) {
      this.parts.exceeded();
      return invalid(excess);
    }
    const close = claims.filter((claim) => !quotas.fitsAnyway(claim));
    if (close.length > 0) holds.take(write, close.map(quotaScopeOf));
    const drained = close.map((claim) => quotas.drained(claim)).find(Boolean);
    if (drained) return drained;
    for (const claim of all) {
      const reason = countsForRate(write.command, claim) ? this.parts.refusalByRate(claim.tenant) : undefined;
      if (reason !== undefined) return refused(reason, true);
    }
    return void quotas.reserve(write, claims);
  }
}

/** The rate never refuses the release of a lock. */
const countsForRate = (command: Command, claim: Claim): boolean =>
  claim.countsForRate &&
  Boolean(claim.quota.RequestsPerSecond) &&
  !(command.type === 'kv' && command.operation.verb === 'unlock');
