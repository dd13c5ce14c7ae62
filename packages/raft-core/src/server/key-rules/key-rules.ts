import { serverSecret } from '@tribune/acl';
import { KEY_PROPOSAL, KEY_RULES, KEY_RULES_OBEYED, keyChangeIn, STAGED_KEY } from '@tribune/model';
import { quoteGo } from '@tribune/http-api';
import type { ProposeResult } from '@tribune/protocol';
import {
  commandKind,
  decodeCommand,
  encodeOutcome,
  isReadOnlyTxn,
  type Command,
  type KvOperation,
  type TxnError,
  type View,
} from '@tribune/state-store';
import type { RequestAccess } from '../request-access';
import type { Requester } from '../stamps';
import { Approvals } from './approvals';
import { SchemaOverload, SchemaThread } from './schema-thread';
import { ruleIn, StoredRules } from './stored-rules';

type TxnCommand = Extract<Command, { readonly type: 'txn' }>;
type Refusal = Exclude<ProposeResult, { kind: 'unknown' | 'noLeader' }>;

const NOT_YET: Refusal = {
  kind: 'refused',
  reason: 'not possible before all servers have been upgraded to this version',
  retryable: false,
};

const NOBODY = 'NeedsApproval needs access control: without it, nobody can be told apart';

/**
 * Whether keys may be written, by the entries of the kind `key-rules`. The leader decides before a command is in the log: so it holds for
 * every interface, and no result depends on what a server runs when it applies the log.
 */
export class KeyRulesCheck {
  private readonly stored: StoredRules;
  private readonly approvals: Approvals;
  private readonly schemas = new SchemaThread();

  constructor(
    private readonly view: View,
    private readonly access: Pick<RequestAccess, 'isEnabled' | 'grantOf'>,
  ) {
    this.stored = new StoredRules(view);
    this.approvals = new Approvals(view, this.stored, access);
  }

  /** The result of a command that must not be written to the log. Undefined, at once or later, if it may be. */
  refusalOf(bytes: Uint8Array, by: Requester, decoded?: Command): Promise<Refusal | undefined> | undefined {
    const { kind, deletes } = commandKind(bytes);
    if (kind === KEY_RULES) return deletes ? undefined : this.ruleRefusal(decoded ?? decodeCommand(bytes), by);
    const isChange = kind === KEY_PROPOSAL || kind === STAGED_KEY;
    if (isChange) return deletes ? undefined : this.changeRefusal(decoded ?? decodeCommand(bytes), by);
    if ((kind !== 'kv' && kind !== 'txn') || this.stored.all().length === 0) return undefined;
    // What servers copy from another datacenter was checked there.
    if (this.isServer(by)) return undefined;
    const command = decoded ?? decodeCommand(bytes);
    if (command.type === 'txn') return this.txnRefusal(command, this.accessorOf(by));
    const problem = command.type === 'kv' ? this.problemOf(command.operation, this.accessorOf(by)) : undefined;
    return problem && refusalFor(() => problem);
  }

  /** No client has asked it for the change. */
  private isServer({ token, origin }: Requester): boolean {
    return origin.address === '' && (!this.access.isEnabled || token === serverSecret(this.view.tables));
  }

  private accessorOf({ token = '' }: Requester): string {
    return this.access.grantOf(token)?.accessor ?? '';
  }

  stop(): Promise<void> {
    return this.schemas.stop();
  }

  private get areObeyed(): boolean {
    return this.view.tables.entries.get(KEY_RULES_OBEYED.kind, KEY_RULES_OBEYED.name) !== undefined;
  }

  private async ruleRefusal(command: Command, by: Requester): Promise<Refusal | undefined> {
    if (!this.areObeyed) return NOT_YET;
    if (this.isServer(by)) return undefined;
    const rule = command.type === 'entry-set' ? ruleIn(command.value) : undefined;
    if (!rule) return invalid(`malformed ${KEY_RULES} entry`);
    const { schema, needsApproval } = rule;
    if (needsApproval && !this.access.isEnabled) return invalid(NOBODY);
    return schema === undefined ? undefined : refusalFor(() => this.schemas.problemOf(schema));
  }

  /** A value that waits, or is for some clients, has to fit, too. */
  private async changeRefusal(command: Command, by: Requester): Promise<Refusal | undefined> {
    if (!this.areObeyed) return NOT_YET;
    const entry = command.type === 'entry-set' ? command : undefined;
    const change = entry && keyChangeIn(entry.value);
    if (!change) return invalid('malformed change of a key');
    return refusalFor(async () => {
      const problem = this.approvals.changeProblem(entry.kind, entry.name, change, this.accessorOf(by));
      if (problem !== undefined || change.Value === undefined) return problem;
      return this.valueProblem(entry.name, Buffer.from(change.Value, 'base64'));
    });
  }

  /** As for other operations that are not possible, each has an error of its own. */
  private txnRefusal({ operations }: TxnCommand, accessor: string): Promise<Refusal | undefined> | undefined {
    const problems = operations.flatMap((one, opIndex) => {
      const isWrite = one.kind === 'kv' && !isReadOnlyTxn([one]);
      const problem = isWrite ? this.problemOf(one.operation as KvOperation, accessor) : undefined;
      return problem ? [{ opIndex, problem }] : [];
    });
    if (problems.length === 0) return undefined;
    return this.txnErrors(problems);
  }

  private async txnErrors(
    problems: readonly { readonly opIndex: number; readonly problem: Promise<string | undefined> }[],
  ): Promise<Refusal | undefined> {
    const errors: TxnError[] = [];
    const refusal = await refusalFor(async () => {
      const found = await Promise.all(problems.map(({ problem }) => problem));
      found.forEach((what, at) => what !== undefined && errors.push({ opIndex: problems[at]!.opIndex, what }));
      return undefined;
    });
    if (refusal || errors.length === 0) return refusal;
    const outcome = encodeOutcome({ kind: 'txn', results: [], errors });
    return { kind: 'applied', revision: this.view.revision, outcome };
  }

  /** Undefined if no rule is about the operation. */
  private problemOf(operation: KvOperation, accessor: string): Promise<string | undefined> | undefined {
    const problem = this.approvals.writeProblem(operation, accessor);
    if (problem !== undefined) return Promise.resolve(problem);
    return 'value' in operation ? this.valueProblem(operation.key, operation.value) : undefined;
  }

  private valueProblem(key: string, value: Uint8Array): Promise<string | undefined> | undefined {
    const rules = this.stored.for(key).filter(({ schema }) => schema !== undefined);
    if (rules.length === 0) return undefined;
    const compare = async (): Promise<string | undefined> => {
      for (const { name, schema } of rules) {
        const problem = await this.schemas.problemOf(schema!, value);
        if (problem !== undefined) return `the value of ${quoteGo(key)} breaks the rule ${quoteGo(name)}: ${problem}`;
      }
      return undefined;
    };
    return compare();
  }
}

const invalid = (reason: string): Refusal => ({ kind: 'refused', reason, retryable: false, invalid: true });

async function refusalFor(find: () => Promise<string | undefined>): Promise<Refusal | undefined> {
  try {
    const reason = await find();
    return reason === undefined ? undefined : invalid(reason);
  } catch (error) {
    if (!(error instanceof SchemaOverload)) throw error;
    return { kind: 'refused', reason: error.message, retryable: true };
  }
}
