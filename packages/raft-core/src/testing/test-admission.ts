import { TokenResolver } from '@tribune/acl';
import type { Clock } from '@tribune/platform';
import { encodeCommand, type Command, type View } from '@tribune/state-store';
import type { RaftNode } from '../node/raft-node';
import { Admission, type AdmissionParts } from '../server/admission/admission';
import { TenantAdmission } from '../server/admission/tenancy/tenant-admission';
import { Write, type Source, type Verdict } from '../server/admission/write';
import type { Schemas } from '../server/key-rules/comparisons';
import { KeyRulesCheck } from '../server/key-rules/key-rules';
import { LeaderGate } from '../server/leader-gate';
import { RequestAccess } from '../server/request-access';
import { Stamps } from '../server/stamps';

/** Without a token, the command is one of the leader's own. */
export type Admit = (command: Command, token?: string, source?: Source) => Promise<Verdict>;

export interface TestAdmissionParts extends Partial<Omit<AdmissionParts, 'node' | 'view'>> {
  readonly node: Pick<RaftNode, 'proposeWithCallback' | 'isLeader' | 'isEstablished' | 'readIndex' | 'on'>;
  readonly view: View;
  readonly clock: Clock;
  readonly schemas: Schemas;
}

const ORIGIN = { node: 'client', address: '192.0.2.1', message: '' };
const RULES = { defaultPolicy: 'deny', enableKeyListPolicy: false, datacenter: 'dc1' } as const;

/** The production admission of one server whose access control denies by default, without limits. */
export function testAdmission({ clock, schemas, ...parts }: TestAdmissionParts): Admit {
  const { node, view } = parts;
  const access = new RequestAccess(new TokenResolver(view, RULES, () => clock.wallMs()), view);
  const admission = new Admission({
    access,
    limits: { refusalOfWrite: () => undefined },
    revisionOf: (logIndex) => logIndex,
    level: { raising: () => undefined, isTooLowForRestore: false },
    leader: new LeaderGate(node),
    keyRules: new KeyRulesCheck(view, access, schemas),
    tenants: new TenantAdmission({
      view,
      isSecondary: false,
      refusalByRate: () => undefined,
      exceeded: () => undefined,
    }),
    stamps: new Stamps('leader', { clock, grantOf: (token) => access.grantOf(token), appliedMs: () => 0 }),
    memory: {
      isFull: false,
      isFullForRestore: false,
      hasRoomForBackup: () => true,
      enter: () => true,
      leave: () => undefined,
    },
    shares: { findingOn: () => undefined, leave: () => undefined },
    isHandingOver: () => false,
    ...parts,
  });
  return (command, token, source = token === undefined ? 'leader' : 'process') =>
    new Promise((resolve) =>
      admission.admit(new Write(encodeCommand(command), { token, origin: ORIGIN }, source), resolve),
    );
}
