import { healthy, portNameOf } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { serviceTtl } from '../../options';
import { soaRecord, type ResolveName, type ResolverContext } from '../context';
import type { DomainQuestion } from '../question';
import { nameError, type Resolution } from '../resolution';
import { answerOf } from './instance-records';

/**
 * `[<port>.]<service>.ingress` and `[<port>.]<service>.api-gateway`: the gateways through which requests from outside the mesh reach the
 * service. Where none leads to such a port, the label means nothing.
 */
export function resolveGateways(
  question: DomainQuestion,
  { kind, service, port }: { readonly kind: string; readonly service: StoredName; readonly port: string },
  context: ResolverContext,
  resolveName: ResolveName,
  depth: number,
): Resolution {
  const named = context.gatewayInstances(`${kind}/${portNameOf(service, port)}`);
  const isNoPort = port !== '' && named.kind === 'known' && named.value.length === 0;
  const lookup = isNoPort ? context.gatewayInstances(`${kind}/${service}`) : named;
  if (lookup.kind !== 'known') return lookup;
  const soa = soaRecord(context, question.domain);
  const well = healthy(lookup.value, context.settings.onlyPassing);
  if (well.length === 0) return nameError(soa, 'no healthy gateway leads to this service');
  const ttl = serviceTtl(context.settings, service);
  return answerOf(well, { question, port: '', ttl, context, resolveName, depth });
}
