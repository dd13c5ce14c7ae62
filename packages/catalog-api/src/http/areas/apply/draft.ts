import { ObjectError, RulesError, type Grant } from '@tribune/acl';
import type { CallVerdict } from '@tribune/config-entry/changed-calls';
import { DecodeError } from '@tribune/http-api';
import { decodeRecord, NO_RECORD, RECORD_PREFIX, type DirectoryRecord } from '@tribune/model';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import type { KeyLimits } from '@tribune/protocol';
import { frozenTables, hasTenants, isConfirmed, type ReadTables, type Tables } from '@tribune/state-store';
import { qualify, type StoredName, type Tenant } from '@tribune/tenancy';
import type { CatalogApiOptions } from '../../../wiring/options';
import { described, enforceRead, idText, isKey, isSame, StoredObjects, type ObjectId, type Row } from './objects';
import { trustedRecord } from './trusted-record';

/** What a plan depends on, besides the objects of its directory. */
export interface Surroundings {
  /** They must not change while the plan is made. */
  readonly tables: ReadTables;
  readonly grant: Grant;
  /** The name of the directory. */
  readonly name: string;
  /** It tells the directory from others with that name, and can be empty. */
  readonly id: string;
  /** The beginnings of the paths that the directory marks as secret. */
  readonly secrets: readonly string[];
  /** The record is in this tenant, and so are the objects that name none. */
  readonly tenant: Tenant;
  readonly datacenter: string;
  readonly primaryDatacenter: string;
  readonly hasAcls: boolean;
  readonly keyLimits: Pick<KeyLimits, 'kvMaxValueSize' | 'allowsAnyKey'>;
  /** The verdict on a call that no intention matches. */
  readonly byDefault: CallVerdict;
  readonly history: CatalogApiOptions['history'];
  readonly tenantExists: (tenant: Tenant) => boolean;
  /** Whether the changes must fit into one log entry. Offline, nobody knows how many of them the cluster lacks. */
  readonly limitsChanges: boolean;
  readonly newId: () => string;
}

/** What a plan does with one object. */
export interface Step {
  readonly id: ObjectId;
  /** Such as `Roles[0]`; empty if the request does not declare the object. */
  readonly place: string;
  readonly before: Row | undefined;
  /** This is `before` itself if the object does not change. */
  readonly after: Row | undefined;
}

export interface Problem {
  readonly place: string;
  readonly message: string;
}

/** An object that another directory lists in its record. */
export interface Claim {
  readonly id: ObjectId;
  readonly recordKey: StoredName;
  /** False if that directory has only borrowed the object. */
  readonly isOwner: boolean;
}

const PROBLEMS_MAX = 100;

/** Collects the steps of a plan, and makes its changes of entries in a copy of the tables. */
export class Draft {
  readonly stored: StoredObjects;
  readonly after: Tables;
  readonly hasTenants: boolean;
  readonly steps = new Map<string, Step>();
  readonly problems: Problem[] = [];
  /** What the directory manages afterwards. */
  readonly managed = new Map<string, ObjectId>();
  /** The directory no longer holds these, but they stay. */
  readonly unpruned: ObjectId[] = [];
  /** The directory no longer holds these, and leaves them to another one. */
  readonly handedOver: Claim[] = [];
  /** The directory holds these, although another one owns them. */
  readonly conflicts: Claim[] = [];
  /** Of those, the ones that it does not own itself. */
  readonly borrowed = new Map<string, ObjectId>();
  /** The marks of the directory and of its earlier versions, whose values the cluster can still have. */
  readonly secrets: Set<string>;
  /** The revision that the plan reverts, or 0 if it is no undo. */
  undone = 0;
  readonly recordKey: StoredName;
  readonly record: DirectoryRecord;
  /** What the stored record claims, if it was written as an ordinary key. The apply then replaces it with a confirmed one. */
  readonly unconfirmed: DirectoryRecord | undefined;
  /** The ID that the record has afterwards. */
  id: string;

  constructor(readonly surroundings: Surroundings) {
    const { tables, tenant, name } = surroundings;
    this.stored = new StoredObjects(tables);
    this.after = frozenTables(tables) as Tables;
    this.hasTenants = hasTenants(tables);
    this.recordKey = qualify(tenant, RECORD_PREFIX + name);
    const row = tables.kv.get(this.recordKey);
    const record = row ? trustedRecord(this.stored, row) : NO_RECORD;
    if (!record) this.refuse('', `the key ${RECORD_PREFIX}${name} is not the record of a directory: delete it`);
    this.record = record ?? NO_RECORD;
    this.unconfirmed = row && !isConfirmed(tables, row) ? (decodeRecord(row.value) ?? NO_RECORD) : undefined;
    this.id = this.record.id;
    this.secrets = new Set([...surroundings.secrets, ...this.record.secrets]);
  }

  get changes(): readonly Step[] {
    return [...this.steps.values()].filter(({ before, after }) => before !== after);
  }

  /** Whether the plan repeats the undo that was the last apply of the directory. */
  get isUndoneAlready(): boolean {
    return this.undone > 0 && this.undone === this.record.undone;
  }

  /** The steps of the objects that the request holds. */
  get declared(): readonly Step[] {
    return [...this.steps.values()].filter(({ place }) => place !== '');
  }

  /** Returns the stored object. A plan shows it, so the token must be allowed to read it. */
  find(id: ObjectId): Row | undefined {
    enforceRead(this.surroundings.grant, id);
    return this.stored.find(id);
  }

  /** Makes an object what it should be; undefined deletes it. */
  set(id: ObjectId, wanted: Row | undefined, place = ''): void {
    const other = this.steps.get(idText(id));
    if (other) throw badRequest(`${described(id)} is also declared in ${other.place}`);
    const before = this.find(id);
    const after = isSame(this.stored.tables, before, wanted, this.after) ? before : wanted;
    this.steps.set(idText(id), { id, place, before, after });
    if (before === after) return;
    if (before && !isKey(before)) this.after.entries.remove(before);
    if (after && !isKey(after)) this.after.entries.put(after);
  }

  manage(id: ObjectId): void {
    this.managed.set(idText(id), id);
  }

  refuse(place: string, message: string): void {
    if (this.problems.length < PROBLEMS_MAX) this.problems.push({ place, message });
  }

  /** Records a mistake in what `work` reads as a problem. A missing permission ends the plan. */
  attempt(place: string, work: () => void): void {
    try {
      work();
    } catch (error) {
      if (![HttpError, ObjectError, RulesError, DecodeError].some((kind) => error instanceof kind)) throw error;
      this.refuse(place, (error as Error).message);
    }
  }
}
