import type { Account, Fairness, Ticket } from '@tribune/client-limits';
import { ABOVE_SHARE, rateLimited } from '@tribune/protocol';
import type { Demand, Operation } from '../operation';
import type { Outcome } from '../outcome';
import type { Stage } from '../stage';

/** A waiting request keeps about this much memory besides its body. */
const WAITING_BYTES = 256;

/** Makes the requests of a client above its share of a busy process wait, and refuses them if that takes too long. */
export const fairness: Stage<Operation> = ({ fairness: queue }, next) => {
  if (!queue) return next;
  const run = (operation: Operation, ticket: Ticket): Outcome<unknown> => {
    let outcome: Outcome<unknown>;
    try {
      return (outcome = next(operation));
    } finally {
      // The caller gets the same promise, so the response does not wait for this. A blocking query ends here when it begins to wait.
      if (outcome instanceof Promise) {
        const end = (): void => queue.end(ticket);
        outcome.then(end, end);
      } else queue.end(ticket);
    }
  };
  return (operation) => {
    const { caller, demand } = operation;
    if (!demand) return next(operation);
    const account = (caller.account = queue.accountOf(caller.token, caller.origin, demand.method, demand.route));
    if (demand.goesFirst) {
      queue.count(account, demand.bodyBytes);
      return next(operation);
    }
    const ticket = queue.tryStart(account, demand.bodyBytes);
    if (ticket) return run(operation, ticket);
    return waitForShare(queue, account, caller.token, demand).then((late) => {
      caller.account = late.account;
      return run(operation, late);
    });
  };
};

async function waitForShare(queue: Fairness, account: Account, token: string, demand: Demand): Promise<Ticket> {
  const { bodyBytes: bytes, isBodyInMemory } = demand;
  const heldBytes = WAITING_BYTES + (isBodyInMemory ? bytes : 0);
  const ticket = await queue.wait(account, token, { bytes, heldBytes, isAbandoned: () => demand.isOver });
  if (!ticket) throw rateLimited(ABOVE_SHARE);
  return ticket;
}
