const reported = new Set<string>();

/**
 * Warns, once per process, that a field or message which Node or grpc-js does not document is missing. The caller then takes the
 * ordinary path.
 *
 * @param consequence a clause that says what users lose
 */
export function reportMissingInternal(name: string, consequence: string): void {
  if (reported.has(name)) return;
  reported.add(name);
  process.emitWarning(`${name} is not available with Node ${process.versions.node}, so ${consequence}`, {
    code: 'TRIBUNE_MISSING_INTERNAL',
  });
}
