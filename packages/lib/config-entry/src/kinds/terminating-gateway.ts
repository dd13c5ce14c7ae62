import { bool, list, omitEmpty, quoteGo, record, text, type ValueOf } from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, nameText, type Kind } from '../kind';

const service = record('LinkedService', {
  Name: omitEmpty(nameText),
  CAFile: omitEmpty(text),
  CertFile: omitEmpty(text),
  KeyFile: omitEmpty(text),
  SNI: omitEmpty(text),
  DisableAutoHostRewrite: omitEmpty(bool),
});

const type = record('TerminatingGatewayConfigEntry', { ...head, Services: list(service), ...meta });
export type TerminatingGateway = ValueOf<typeof type>;

/** Lets the mesh reach services outside of it. */
export const terminatingGateway: Kind<TerminatingGateway> = {
  kind: 'terminating-gateway',
  type,
  problemOf: (entry) =>
    firstProblem(
      () => listOf(metaProblems(entry.Meta)),
      () => servicesProblem(entry.Services ?? []),
    ),
};

function servicesProblem(services: readonly ValueOf<typeof service>[]): string | undefined {
  const found = new Set<string>();
  for (const { Name, CAFile, CertFile, KeyFile } of services) {
    if (Name === '') return 'Service name cannot be blank.';
    if (found.has(Name)) return `Service ${quoteGo(Name)} was specified more than once within a namespace`;
    found.add(Name);
    const hasClientCertificate = CertFile !== '' || KeyFile !== '';
    if (hasClientCertificate && [CAFile, CertFile, KeyFile].includes(''))
      return `Service ${quoteGo(Name)} must have a CertFile, CAFile, and KeyFile specified for TLS origination`;
  }
  return undefined;
}
