import { isOverrideCheck, type CheckServiceNode, type HealthCheck } from '@tribune/model';
import { localName } from '@tribune/tenancy';

const STATES = ['Passing', 'Maintenance', 'Warning', 'Critical'] as const;
type State = (typeof STATES)[number];

/** Characters of an output. */
const OUTPUT_MAX = 400;

interface Found {
  readonly state: State;
  /** The check that decides. */
  readonly check?: HealthCheck;
}

const rankOf = ({ state, check }: Found): number => STATES.indexOf(state) * 2 + (check?.serviceId ? 1 : 0);

/** How many instances of a service are in each state, and what the worst check says. */
export class InstanceHealth {
  private readonly counts: Record<State, number> = { Passing: 0, Maintenance: 0, Warning: 0, Critical: 0 };
  private worst: (Found & { readonly address: string }) | undefined;
  /** How many say the same, by {@link saidBy}. */
  private readonly alike = new Map<string, number>();
  /** Unhealthy ones that answers keep. */
  private kept = 0;

  add({ node, service, checks }: CheckServiceNode): void {
    if (service.isProtected) this.kept++;
    const found = stateOf(checks);
    this.counts[found.state]++;
    if (found.check) this.count(saidBy(found.check));
    if (found.check && (!this.worst || rankOf(found) > rankOf(this.worst)))
      this.worst = { ...found, address: service.address || node.address };
  }

  private count(text: string): void {
    this.alike.set(text, (this.alike.get(text) ?? 0) + 1);
  }

  get json(): object {
    const Reason = this.worst && {
      ...reasonJson(this.worst.check!),
      ...{ Address: this.worst.address, Instances: this.alike.get(saidBy(this.worst.check!)) },
    };
    return { Instances: this.counts, Protected: this.kept || undefined, Reason };
  }
}

/** The status and text of a check without numbers: addresses and times differ between instances that fail together. */
const saidBy = ({ status, output }: HealthCheck): string =>
  `${status} ${output.slice(0, OUTPUT_MAX).replace(/\d+/g, '')}`;

/** The same for the own checks of a node. */
export function nodeHealthJson(checks: readonly HealthCheck[]): object {
  const { state, check } = stateOf(checks);
  return { Health: state.toLowerCase(), Reason: check && reasonJson(check) };
}

/** An instance in maintenance or drained is out of use on purpose, whatever its checks say. */
function stateOf(checks: readonly HealthCheck[]): Found {
  const maintenance = checks.find(isOverrideCheck);
  if (maintenance) return { state: 'Maintenance', check: maintenance };
  const critical = worstOf(checks.filter(({ status }) => status === 'critical'));
  if (critical) return { state: 'Critical', check: critical };
  const warning = worstOf(checks.filter(({ status }) => status !== 'passing'));
  return warning ? { state: 'Warning', check: warning } : { state: 'Passing' };
}

/** Its own checks say more about a service than those of its node. */
const worstOf = (checks: readonly HealthCheck[]): HealthCheck | undefined =>
  checks.find(({ serviceId }) => serviceId !== '') ?? checks[0];

const reasonJson = (check: HealthCheck): object => ({
  Node: localName(check.node),
  CheckID: localName(check.checkId),
  Name: check.name,
  // The reason for an order is in its notes.
  Output: (isOverrideCheck(check) ? check.notes : check.output).trim().slice(0, OUTPUT_MAX),
});
