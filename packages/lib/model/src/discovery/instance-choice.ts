import type { CheckServiceNode, HealthCheck } from '../catalog';

/**
 * Which instances answers contain. HTTP, DNS and the explanation of their answers use the same functions.
 */

/** The checks that keep an instance out of an answer: critical ones, and with `onlyPassing` all that do not pass. */
export function decidingChecks(checks: readonly HealthCheck[], onlyPassing: boolean): readonly HealthCheck[] {
  return checks.filter((check) => !allows(check, onlyPassing));
}

/**
 * Whether answers that leave out unhealthy instances contain this one: no check keeps it out, or it is protected because
 * most instances of its service have failed.
 */
export const isAnswered = ({ service, checks }: Instance, onlyPassing: boolean): boolean =>
  service.isProtected === true || checks.every((check) => allows(check, onlyPassing));

type Instance = Pick<CheckServiceNode, 'service' | 'checks'>;

const allows = ({ status }: HealthCheck, onlyPassing: boolean): boolean =>
  onlyPassing ? status === 'passing' : status !== 'critical';

/** Instances that may be given out: none with a critical check, and with `onlyPassing` none that is not passing. */
export const healthy = (instances: readonly CheckServiceNode[], onlyPassing: boolean): readonly CheckServiceNode[] =>
  instances.filter((instance) => isAnswered(instance, onlyPassing));

/** In any letter case; '' for all. */
export function withTag(instances: readonly CheckServiceNode[], tag: string): readonly CheckServiceNode[] {
  if (tag === '') return instances;
  const wanted = tag.toLowerCase();
  return instances.filter(({ service }) => service.tags?.some((candidate) => candidate.toLowerCase() === wanted));
}
