import { list, map, quoteGo, record, text, type ValueOf } from '@tribune/http-api';
import { decodedName } from '@tribune/tenancy';
import { firstProblem, head, meta, type Kind } from '../kind';
import { reference, type Reference } from '../settings/resource';

const routesByService = map(list(reference));

const type = record('BoundAPIGatewayConfigEntry', {
  ...head,
  Listeners: list(
    record('BoundAPIGatewayListener', { Name: text, Routes: list(reference), Certificates: list(reference) }),
  ),
  Services: {
    ...routesByService,
    print: (value) => routesByService.print(value ?? {}, false),
  } as typeof routesByService,
  ...meta,
});
export type BoundApiGateway = ValueOf<typeof type>;

/** What the controller made of an API gateway: the routes and certificates that its listeners use. */
export const boundApiGateway: Kind<BoundApiGateway> = {
  kind: 'bound-api-gateway',
  type,
  refusal: 'Permission denied: only writeable by controller',
  problemOf: ({ Listeners }) =>
    firstProblem(
      ...(Listeners ?? []).flatMap(({ Certificates, Routes }) => [
        () => referencesProblem('certificate', Certificates, ['inline-certificate'], "'inline-certificate'"),
        () => referencesProblem('route', Routes, ['http-route', 'tcp-route'], "one of 'http-route', or 'tcp-route'"),
      ]),
    ),
  relatedServices: ({ Services }) => Object.keys(Services ?? {}).map(decodedName),
};

function referencesProblem(
  title: string,
  references: readonly Reference[] | null,
  kinds: readonly string[],
  expected: string,
): string | undefined {
  for (const { Kind: kind, Name } of references ?? []) {
    if (!kinds.includes(kind)) return `unsupported ${title} kind: ${quoteGo(kind)}, must be ${expected}`;
    if (Name === '') return `${title} reference must have a name`;
  }
  return undefined;
}
