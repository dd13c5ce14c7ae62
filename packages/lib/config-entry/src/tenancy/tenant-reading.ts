import { MapReading, text } from '@tribune/http-api';
import { referenceRule, TENANT_MEMBERS, type Fields, type TenantMember } from './references';

type Rules = Parameters<MapReading['record']>[1];

/** Reads one entry, and also accepts `Partition` and `Namespace` in the entry itself and in its references. */
export class TenantReading extends MapReading {
  private isInside = false;

  override record(given: unknown, rules: Rules): Fields {
    const added = this.isInside ? referenceRule(rules.goName)?.members : TENANT_MEMBERS;
    this.isInside = true;
    return super.record(given, added ? { ...rules, members: withMembers(rules.members, added) } : rules);
  }
}

function withMembers(known: Rules['members'], added: readonly TenantMember[]): Rules['members'] {
  const inWords: Rules['members']['inWords'] = (key) => {
    const name = added.find((one) => one.toLowerCase() === key.toLowerCase());
    return known.inWords(key) ?? (name && { name, field: name, type: text });
  };
  return { inWords } as Rules['members'];
}
