import type { PlainObject } from '@tribune/formats/hcl';
import { readDefinitions, serviceBody } from './build/definitions';
import { isObject } from './schema/kinds';
import { findFiles } from './load/find-files';
import { withLines } from './load/line-numbers';
import { readSource, type Source } from './load/read-source';
import { agentFields } from './schema/agent-fields';
import { complete } from './schema/combine';
import { decode } from './schema/decode';
import { problemLine, type Problem } from './schema/problem';

/** A service from a configuration file. */
export interface ServiceInFile {
  readonly id: string;
  readonly name: string;
  /** The body for `/v1/agent/service/register`, with the keys of the file. */
  readonly body: PlainObject;
}

export interface ServiceFiles {
  readonly services: readonly ServiceInFile[];
  /** Sentences; when there are any, the services are not to be used. */
  readonly problems: readonly string[];
}

/** The services of configuration files and directories, for `tribune services register` and `deregister`. */
export function readServiceFiles(paths: readonly string[]): ServiceFiles {
  const files = findFiles(paths, undefined);
  const problems: Problem[] = [...files.problems];
  const services = files.sources.flatMap((source) => servicesOf(source, problems));
  return { services, problems: withLines(problems, files.sources).map(problemLine) };
}

function servicesOf(source: Source, problems: Problem[]): readonly ServiceInFile[] {
  const reading = readSource(source);
  const report = (key: string, message: string): void => void problems.push({ key, message, source: source.name });
  if ('problem' in reading) {
    report('', reading.problem);
    return [];
  }
  const decoded = decode(reading.tree, agentFields);
  for (const { key, message } of decoded.problems) report(key, message);
  const given = complete(decoded.given, agentFields);
  const bodies = [...given.service, ...given.services].map(serviceBody).map(withApiCheckNames);
  return readDefinitions(given, report).services.map(({ service }, at) => ({
    id: service.id,
    name: service.service,
    body: bodies[at]!,
  }));
}

/** The HTTP API calls the `id` of a service's check `CheckID`, and knows only some of its other members in snake case. */
function withApiCheckNames(service: PlainObject): PlainObject {
  const members = Object.entries(service).map(([key, value]) => {
    if (/^checks?$/i.test(key)) return [key, mapObjects(value, renamedCheck)];
    return [key, /^(connect|sidecar_?service)$/i.test(key) ? mapObjects(value, withApiCheckNames) : value];
  });
  return Object.fromEntries(members) as PlainObject;
}

const renamedCheck = (check: PlainObject): PlainObject =>
  Object.fromEntries(
    Object.entries(check).map(([key, value]) => [/^id$/i.test(key) ? 'CheckID' : key.replaceAll('_', ''), value]),
  );

function mapObjects(value: unknown, change: (one: PlainObject) => PlainObject): unknown {
  if (Array.isArray(value)) return value.map((one) => mapObjects(one, change));
  return isObject(value) ? change(value) : value;
}
