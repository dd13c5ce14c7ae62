import { concernsKey } from '@tribune/config-entry';
import { decodeRecord, KEY_PROPOSAL, KEY_RULES, keyChangeIn, STAGED_KEY } from '@tribune/model';
import { quoteGo } from '@tribune/http-api';
import {
  encodeOutcome,
  isReadOnlyTxn,
  type EntryCommand,
  type EntrySetCommand,
  type KvOperation,
  type TxnOperation,
  type View,
} from '@tribune/state-store';
import { invalid, isOfServer, recordWritesOf, writesKeys, type Finding, type Write } from '../admission/write';
import type { RequestAccess } from '../request-access';
import { Approvals } from './approvals';
import { Comparisons, type Schemas } from './comparisons';
import { SchemaThread } from './schema-thread';
import { ruleIn, StoredRules, type KeyRule } from './stored-rules';

type Rules = readonly KeyRule[];

/** This place of a comparison stands for the schema itself. */
const NO_VALUE = -1;
const NOBODY = 'NeedsApproval needs access control: without it, nobody can be told apart';

/**
 * Whether keys may be written, by the entries of the kind `key-rules`. The leader decides before a command is in the log: so it holds for
 * every interface, and no result depends on what a server runs when it applies the log.
 */
export class KeyRulesCheck {
  readonly approvals: Approvals;
  private readonly stored: StoredRules;
  private readonly comparisons = new WeakMap<Write, Comparisons>();

  constructor(
    private readonly view: View,
    private readonly access: Pick<RequestAccess, 'isEnabled' | 'grantOf'>,
    private readonly schemas: Schemas = new SchemaThread(),
  ) {
    this.stored = new StoredRules(view);
    this.approvals = new Approvals(view, this.stored, access);
  }

  /** Judges a write of rules. */
  refusalOfRule(write: Write): Finding {
    if ((write.kind !== KEY_RULES && write.kind !== 'batch') || this.isOfServer(write)) return undefined;
    const entries = write.kind === 'batch' ? write.batchEntries : [write.command as EntryCommand];
    const problems = entries.map((entry) => this.ruleProblem(write, entry));
    return this.findingOn(write, problems.find(Boolean));
  }

  /** Judges a write of keys, of a proposal, or of a canary value. */
  refusalOf(write: Write): Finding {
    const { kind } = write;
    if (kind === KEY_PROPOSAL || kind === STAGED_KEY) return this.changeRefusal(write);
    if (!writesKeys(write) || (kind !== 'batch' && this.stored.all().length === 0) || this.isOfServer(write))
      return undefined;
    const { command } = write;
    if (command.type === 'txn' || command.type === 'batch') return this.txnRefusal(write, command.operations);
    return command.type === 'kv'
      ? this.findingOn(write, this.problemOf(write, command.operation, 0, this.stored.all()))
      : undefined;
  }

  stop(): Promise<void> {
    return this.schemas.stop();
  }

  /** What servers copy from another datacenter was checked there. */
  private isOfServer(write: Write): boolean {
    return isOfServer(write, this.access.isEnabled, this.view.tables);
  }

  private accessorOf({ by }: Write): string {
    return this.access.grantOf(by.token ?? '')?.accessor ?? '';
  }

  private ruleProblem(write: Write, entry: EntryCommand): string | undefined {
    if (entry.kind !== KEY_RULES || entry.type === 'entry-delete') return undefined;
    const rule = ruleIn(entry.value);
    if (!rule) return `malformed ${KEY_RULES} entry`;
    if (rule.needsApproval && !this.access.isEnabled) return NOBODY;
    return rule.schema && this.comparisonsOf(write).problemOf(rule.schema, undefined, NO_VALUE);
  }

  /** A value that waits, or is for some clients, has to fit, too. */
  private changeRefusal(write: Write): Finding {
    if (write.deletesEntry || write.source === 'leader') return undefined;
    const { kind, name, value } = write.command as EntrySetCommand;
    const change = keyChangeIn(value);
    if (!change) return invalid('malformed change of a key');
    const problem = this.approvals.changeProblem(kind, name, change, this.accessorOf(write));
    if (problem !== undefined || change.Value === undefined) return this.findingOn(write, problem);
    return this.findingOn(
      write,
      this.valueProblem(write, name, Buffer.from(change.Value, 'base64'), 0, this.stored.all()),
    );
  }

  /** As for other operations that are not possible, each has an error of its own. */
  private txnRefusal(write: Write, operations: readonly TxnOperation[]): Finding {
    // A batch can change a schema together with its values, but cannot lift the need for an approval that it lacks itself.
    const schemas = this.stored.after(write.batchEntries);
    const prunes = isApplyOfFiles(write);
    const errors = operations.flatMap((one, opIndex) => {
      if (one.kind !== 'kv' || isReadOnlyTxn([one])) return [];
      const what =
        prunes && one.operation.verb === 'delete'
          ? this.approvals.pruneProblem(one.operation.key)
          : this.problemOf(write, one.operation as KvOperation, opIndex, schemas);
      return what === undefined ? [] : [{ opIndex, what }];
    });
    const running = this.comparisons.get(write)?.running();
    if (running || errors.length === 0) return running;
    const outcome = encodeOutcome({ kind: 'txn', results: [], errors });
    return { kind: 'applied', revision: this.view.revision, outcome };
  }

  private problemOf(write: Write, operation: KvOperation, place: number, schemas: Rules): string | undefined {
    const problem = this.approvals.writeProblem(operation, this.accessorOf(write));
    if (problem !== undefined || !('value' in operation)) return problem;
    return this.valueProblem(write, operation.key, operation.value, place, schemas);
  }

  private valueProblem(
    write: Write,
    key: string,
    value: Uint8Array,
    place: number,
    schemas: Rules,
  ): string | undefined {
    // An empty key that ends with a slash only marks a folder.
    if (value.length === 0 && key.endsWith('/')) return undefined;
    for (const { name, keys, schema } of schemas) {
      const problem = schema && concernsKey(keys, key) && this.comparisonsOf(write).problemOf(schema, value, place);
      if (problem) return `the value of ${quoteGo(key)} breaks the rule ${quoteGo(name)}: ${problem}`;
    }
    return undefined;
  }

  private comparisonsOf(write: Write): Comparisons {
    let comparisons = this.comparisons.get(write);
    if (!comparisons) this.comparisons.set(write, (comparisons = new Comparisons(this.schemas)));
    return comparisons;
  }

  private findingOn(write: Write, problem: string | undefined): Finding {
    return this.comparisons.get(write)?.running() ?? (problem === undefined ? undefined : invalid(problem));
  }
}

/** An undo deletes keys, too, but only those that the reverted apply has created. */
const isApplyOfFiles = ({ command }: Write): boolean =>
  command.type === 'batch' && recordWritesOf(command).some(({ value }) => !decodeRecord(value)?.undone);
