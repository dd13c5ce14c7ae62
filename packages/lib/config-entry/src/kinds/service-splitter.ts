import { float32, list, omitEmpty, optional, record, text, type ValueOf } from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, nameText, type Kind } from '../kind';
import { headerModifiers } from './proxy-settings';

export const split = record('ServiceSplit', {
  Weight: float32,
  Service: omitEmpty(nameText),
  ServiceSubset: omitEmpty(text),
  Namespace: omitEmpty(text),
  Partition: omitEmpty(text),
  RequestHeaders: optional(headerModifiers),
  ResponseHeaders: optional(headerModifiers),
});
export type Split = ValueOf<typeof split>;

const type = record('ServiceSplitterConfigEntry', { ...head, Splits: list(split), ...meta });
export type ServiceSplitter = ValueOf<typeof type>;

/** Spreads requests over services and subsets by weight. */
export const serviceSplitter: Kind<ServiceSplitter> = {
  kind: 'service-splitter',
  type,
  normalize: (entry) => ({
    ...entry,
    Splits: entry.Splits?.map((one) => ({ ...one, Weight: roundedWeight(one.Weight) })) ?? null,
  }),
  problemOf: (entry) =>
    firstProblem(
      () => (entry.Name === '' ? 'Name is required' : undefined),
      () => (entry.Splits?.length ? undefined : 'no splits configured'),
      () => listOf(metaProblems(entry.Meta)),
      () => repeatedSplit(entry),
      () => weightsProblem(entry),
    ),
  relatedServices: ({ Name, Splits }) =>
    (Splits ?? []).map(({ Service }) => Service).filter((service) => service !== '' && service !== Name),
};

/** The smallest weight is 0.01 %. */
export const roundedWeight = (percent: number): number => hundredths(percent) / 100;
const hundredths = (percent: number): number => Math.round(percent * 100);

function repeatedSplit({ Name, Splits }: ServiceSplitter): string | undefined {
  const found = new Set<string>();
  for (const one of Splits ?? []) {
    const { ServiceSubset, Namespace, Partition, RequestHeaders, ResponseHeaders } = one;
    // The same instances with other headers are another destination.
    if (RequestHeaders || ResponseHeaders) continue;
    const Service = one.Service || Name;
    const key = JSON.stringify({ ...one, Service, Weight: 0 });
    if (found.has(key)) {
      const [service, subset, namespace, partition] = [Service, ServiceSubset, Namespace, Partition].map((value) =>
        JSON.stringify(value),
      );
      return `split destination occurs more than once: service=${service}, subset=${subset}, namespace=${namespace}, partition=${partition}`;
    }
    found.add(key);
  }
  return undefined;
}

function weightsProblem({ Splits }: ServiceSplitter): string | undefined {
  const sum = (Splits ?? []).reduce((total, { Weight }) => total + hundredths(Weight), 0);
  return sum === 10_000
    ? undefined
    : `the sum of all split weights must be 100, not ${Math.fround(sum / 100).toFixed(6)}`;
}
