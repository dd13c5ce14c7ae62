import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { AuditLog, type AuditSink } from '@tribune/catalog-api';
import { Caller } from '@tribune/pipeline';
import { TokenBucket, type Clock, type Logger, type Random } from '@tribune/platform';
import { ownChange } from '@tribune/protocol';

export interface AuditCollaborators {
  readonly audit: () => AuditSink | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

export interface InvitationUse {
  /** Its ID. */
  readonly invitation: string;
  readonly node: string;
  /** Of the machine. */
  readonly address: string;
}

const SUMMARY_MS = 10_000;
const NAME_LENGTH_MAX = 256;
const NOBODY = new Caller('', NO_ACCESS_CONTROL, ownChange(''));

/** Records the uses of invitations. Anybody can send an unknown one, so those are limited, and the excess is only counted. */
export class InvitationAudit {
  private readonly unknown: TokenBucket;
  private excess = 0;

  constructor(private readonly collaborators: AuditCollaborators) {
    this.unknown = new TokenBucket({ perSecond: 1, burst: 20 }, collaborators.clock);
  }

  /** Whether a request with an unknown invitation may be looked into. */
  admitsUnknown(): boolean {
    if (this.unknown.take()) return true;
    if (this.excess++ === 0) this.collaborators.clock.setTimer(SUMMARY_MS, () => this.sumUp());
    return false;
  }

  record({ invitation, node, address }: InvitationUse, refusal?: string): void {
    const fields = { invitation, node: node.slice(0, NAME_LENGTH_MAX), ...(refusal !== undefined && { refusal }) };
    if (refusal === undefined) this.collaborators.logger.info('an invitation was used', { ...fields, address });
    else this.collaborators.logger.warn('an invitation was refused', { ...fields, address });
    this.write(address, fields, refusal === undefined ? 'OK' : 'PERMISSION_DENIED');
  }

  private sumUp(): void {
    const fields = { unknown_invitations: String(this.excess) };
    this.excess = 0;
    this.collaborators.logger.warn('further unknown invitations were refused', fields);
    this.write('', fields, 'UNAVAILABLE');
  }

  private write(address: string, fields: Readonly<Record<string, string>>, status: string): void {
    const { audit, clock, random } = this.collaborators;
    const sink = audit();
    if (!sink) return;
    const request = {
      type: 'GRPCEvent',
      ...{ operation: 'Configure', endpoint: '/tribune.enrolment.v1.Enrolment/Configure' },
      ...{ remote_addr: address, user_agent: '', host: '', query_params: fields },
    } as const;
    new AuditLog(sink, clock, random).begin(request, NOBODY)(status);
  }
}
