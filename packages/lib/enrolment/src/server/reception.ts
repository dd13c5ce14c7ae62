import {
  invitationEnd,
  invitationHash,
  invitationId,
  invitationWithSecret,
  planClaim,
  type Claim,
  type Introduction,
} from '@tribune/acl';
import { trustedPins } from '@tribune/authority/cluster';
import type { AgentConfig } from '@tribune/config';
import { serverOf, type Invitation, type Member } from '@tribune/model';
import { ownChange, permissionDenied, unavailable, type EnrolmentConfiguration } from '@tribune/protocol';
import { unscoped } from '@tribune/tenancy';
import { welcomeOf, type WelcomeCollaborators } from './agent-settings';
import { InvitationAudit, type AuditCollaborators, type InvitationUse } from './invitation-audit';
import { whileNobodyJoins, writeAsServer } from './server-writes';

export interface ReceptionCollaborators extends WelcomeCollaborators, AuditCollaborators {
  /** Waits until the view has every acknowledged write. */
  readonly whenCurrent: (token: string) => Promise<void>;
  /** Whether this server has yet to store the first invitations. */
  readonly isFounding: () => boolean;
}

type Admission = { readonly refusal: string } | { readonly invitation: Invitation; readonly token: string };

/** Machines repeat a request that was refused as unavailable. */
const WAITING_MAX = 256;
const ATTEMPTS_MAX = 20;
const UNKNOWN = { refusal: 'the invitation is unknown: it was revoked, has expired, or is for another cluster' };

/** A server's part of `tribune cluster join`: admits the machines that have an invitation. */
export class Reception {
  private readonly audit: InvitationAudit;
  private last: Promise<unknown> = Promise.resolve();
  private waiting = 0;

  constructor(
    private readonly config: AgentConfig,
    private readonly collaborators: ReceptionCollaborators,
  ) {
    this.audit = new InvitationAudit(collaborators);
  }

  async receive(introduction: Introduction, node: string, address: string): Promise<EnrolmentConfiguration> {
    if (!this.isCurrent(introduction) && !this.audit.admitsUnknown())
      throw unavailable('too many requests with unknown invitations');
    const use = { invitation: invitationId(invitationHash(introduction.secret)), node, address };
    const admission = await this.inTurn(() => this.admit(introduction, use));
    this.audit.record(use, 'refusal' in admission ? admission.refusal : undefined);
    if ('refusal' in admission) throw permissionDenied(admission.refusal);
    return welcomeOf(this.config, admission, this.collaborators);
  }

  /** An invitation that has ended is still stored, but gives its holder no more than an unknown one. */
  private isCurrent({ secret }: Introduction): boolean {
    const { view, clock } = this.collaborators;
    const invitation = invitationWithSecret(view.tables, secret);
    return !!invitation && invitationEnd(invitation, trustedPins(view.tables), clock.wallMs()) === undefined;
  }

  /** Claims that ran side by side would only make each other fail. */
  private inTurn(admit: () => Promise<Admission>): Promise<Admission> {
    if (this.waiting >= WAITING_MAX) throw unavailable('too many machines are joining at once');
    this.waiting++;
    const admission = this.last.then(admit).finally(() => this.waiting--);
    this.last = admission.catch(() => undefined);
    return admission;
  }

  private async admit(introduction: Introduction, use: InvitationUse): Promise<Admission> {
    for (let count = 0; count < ATTEMPTS_MAX; count++) {
      const admission = await this.attempt(introduction, use);
      if (admission) return admission;
    }
    throw unavailable('too many machines are joining at once');
  }

  /** Resolves with undefined if another server has admitted a machine meanwhile. */
  private async attempt(introduction: Introduction, use: InvitationUse): Promise<Admission | undefined> {
    const { view, membership, clock, whenCurrent } = this.collaborators;
    const { datacenter, nodeName } = this.config;
    const { node } = use;
    await whenCurrent('');
    const [lan, wan] = await Promise.all([membership.members('lan'), membership.members('wan')]);
    const { tables } = view;
    const [pins, nowMs] = [trustedPins(tables), clock.wallMs()];
    if (pins.length === 0 || this.collaborators.isFounding()) throw unavailable('the cluster is still being founded');
    const invitation = invitationWithSecret(tables, introduction.secret);
    if (!invitation) return UNKNOWN;
    const end = invitationEnd(invitation, pins, nowMs);
    if (end !== undefined) return { refusal: end };
    const members = invitation.newDatacenter
      ? wan.filter((member) => serverOf(member)?.datacenter === invitation.newDatacenter)
      : lan.filter(({ name }) => name.toLowerCase() === node);
    const inGossip = { presence: presenceOf(members), memberId: members[0]?.tags.id };
    const plan = planClaim(tables, invitation, { ...introduction, node, datacenter, ...inGossip, nowMs });
    if ('refusal' in plan) return plan;
    const admission = { invitation, token: plan.token };
    if (plan.entries.length === 0) return admission;
    const origin = ownChange(nodeName, `invitation ${use.invitation}`);
    const claim = whileNobodyJoins(tables, plan.entries);
    // The catalog reserves a name for the node ID of the machine that is being replaced.
    if (plan.token !== '' && !invitation.newDatacenter && tables.nodes.get(unscoped(node)))
      await writeAsServer(this.collaborators, { type: 'deregister', node: unscoped(node) }, origin);
    return (await writeAsServer(this.collaborators, claim, origin)) ? admission : undefined;
  }
}

function presenceOf(members: readonly Member[]): Claim['presence'] {
  if (members.some(({ status }) => status === 'alive')) return 'alive';
  if (members.some(({ status }) => status !== 'left')) return 'failed';
  return members.length > 0 ? 'gone' : 'unknown';
}
