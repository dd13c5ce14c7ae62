import { portNameOf, VIRTUAL_ADDRESS_TAG } from '@tribune/model';
import { qualify } from '@tribune/tenancy';
import type { Source } from '../../catalog/catalog-reader';
import { TYPE } from '../../wire/codes';
import { addressBytes } from '../../wire/ip-address';
import { soaRecord, type ResolverContext } from '../context';
import type { DomainQuestion } from '../question';
import { found, noData, type Resolution } from '../resolution';

/**
 * `[<port>.]<service>.virtual[.<peer>]`: the address at which transparent proxies accept connections to the service. A port has one of its own if
 * there is a configuration entry for it.
 */
export function resolveVirtual(
  question: DomainQuestion,
  { service: given, port, peer }: { readonly service: string; readonly port: string; readonly peer: string },
  context: ResolverContext,
): Resolution {
  const service = qualify(context.tenant, given);
  if (port !== '') {
    const assigned = context.virtualAddress(`${peer}/${portNameOf(service, port)}`);
    if (assigned.kind !== 'known') return assigned;
    if (assigned.value !== '') return answerWith(assigned.value, question, context, undefined);
  }
  if (peer !== '') return resolveAssigned(question, `${peer}/${service}`, context);
  const lookup = context.catalog.connectInstances(service);
  if (lookup.kind === 'awaited') return lookup;
  if (lookup.kind === 'unreachable') return { kind: 'failed', reason: 'no catalog' };
  const tagged = lookup.value.map((instance) => instance.service.taggedAddresses?.[VIRTUAL_ADDRESS_TAG]);
  const address = tagged.find((one) => one !== undefined)?.address;
  if (address !== undefined) return answerWith(address, question, context, lookup.sources);
  // Services with configuration entries have one, too, also without proxies.
  return resolveAssigned(question, `/${service}`, context);
}

function resolveAssigned(question: DomainQuestion, key: string, context: ResolverContext): Resolution {
  const assigned = context.virtualAddress(key);
  return assigned.kind === 'known' ? answerWith(assigned.value, question, context, undefined) : assigned;
}

function answerWith(
  address: string,
  question: DomainQuestion,
  context: ResolverContext,
  sources: readonly Source[] | undefined,
): Resolution {
  const soa = soaRecord(context, question.domain);
  const bytes = addressBytes(address);
  if (!bytes) return noData(soa, 'no virtual address', sources);
  const type = bytes.length === 4 ? TYPE.A : TYPE.AAAA;
  const record = { owner: question.name, ttl: context.settings.nodeTtl, data: { type, address: bytes } } as const;
  if (question.type !== type && question.type !== TYPE.ANY)
    return noData(soa, 'the virtual address is of the other kind', sources, [record]);
  return found([{ answer: record, additional: [] }], sources);
}
