import { isIP } from 'node:net';
import { ANSWERS, type AnswerName } from '@tribune/http-api';
import { nodeAddress, ownAddress, type AddressFamily, type CheckServiceNode } from '@tribune/model';
import { localName } from '@tribune/tenancy';
import { protectionReason, type Reason } from './reason';

/** Where DNS says that an instance is: an address or a host name. */
export const addressOf = ({ node, service }: CheckServiceNode, family: AddressFamily): string =>
  ownAddress(service, family) || nodeAddress(node, family);

/** An instance, and what has been found out about it. */
export class ExplainedInstance {
  private readonly excluded = new Set<AnswerName>();
  /** By text: several answers can lack it for the same reason. */
  private readonly reasons = new Map<string, { readonly reason: Reason; readonly answers: AnswerName[] }>();

  constructor(readonly instance: CheckServiceNode) {}

  isIn(answer: AnswerName): boolean {
    return !this.excluded.has(answer);
  }

  exclude(answer: AnswerName, reasons: readonly Reason[]): void {
    this.excluded.add(answer);
    for (const reason of reasons) {
      const known = this.reasons.get(reason.Text);
      if (known) known.answers.push(answer);
      else this.reasons.set(reason.Text, { reason, answers: [answer] });
    }
  }

  /** @param order why it comes before or after others */
  json(order?: Reason): object {
    const { node, service } = this.instance;
    const reasons = [...this.reasons.values()].map(({ reason, answers }) => ({ ...reason, Excludes: answers }));
    const remarks = [protectionReason(this.instance), order, this.isIn('DNS') ? this.addressRemark() : undefined];
    return {
      Node: localName(node.node),
      ServiceID: localName(service.id),
      Address: service.address || node.address,
      Port: service.port,
      Included: Object.fromEntries(ANSWERS.map((answer) => [answer, this.isIn(answer)])),
      Reasons: [
        ...reasons,
        ...remarks.flatMap((remark): readonly object[] => (remark ? [{ ...remark, Excludes: [] }] : [])),
      ],
    };
  }

  /** What is registered with something else than an IPv4 address is not in each kind of DNS answer. */
  private addressRemark(): Reason | undefined {
    const address = addressOf(this.instance, 'IPv4');
    const version = isIP(address);
    if (version === 4) return undefined;
    const is = version === 6 ? 'an IPv6 address' : 'a host name';
    const where =
      version === 6 ? 'in answers to AAAA and SRV' : 'in answers to SRV, and an alias if no instance has an address';
    return { Kind: 'address', Text: `${address} is ${is}: in DNS it is ${where}` };
  }
}
