import { parseInterpolation, TemplateLimitError, type Scope } from '@tribune/formats/interpolation';
import type { PreparedQuery, ServiceQuery } from '@tribune/http-api';
import { messageOf } from '@tribune/platform';
import type * as Re2 from 're2js';

const NAME_PREFIX_MATCH = 'name_prefix_match';

export const isTemplate = ({ Template }: PreparedQuery): boolean => Template.Type !== '';

/** The query that a template gives for a name and the network segment of the agent that was asked. */
export type Render = (name: string, segment?: string) => PreparedQuery;

/** Throws the reason when the template is invalid. */
export function compileTemplate(query: PreparedQuery): Render {
  const { Type, Regexp, RemoveEmptyTags } = query.Template;
  if (Type !== NAME_PREFIX_MATCH) throw new Error(`Bad Template.Type '${Type}'`);
  const service = interpolated(query.Service, 'Service') as (scope: Scope) => ServiceQuery;
  const pattern = Regexp === '' ? undefined : compilePattern(Regexp);
  const render: Render = (name, segment = '') => {
    const groups = pattern?.(name) ?? [];
    const rendered = service({
      variables: new Map([
        ['name.full', name],
        ['name.prefix', query.Name],
        ['name.suffix', name.startsWith(query.Name) ? name.slice(query.Name.length) : name],
        ['agent.segment', segment],
      ]),
      match: (group) => groups[group] ?? '',
    });
    const Tags = RemoveEmptyTags ? (rendered.Tags ?? []).filter((tag) => tag !== '') : rendered.Tags;
    return { ...query, Service: { ...rendered, Tags } };
  };
  // Finds unknown names now instead of at the first lookup.
  render(query.Name);
  return render;
}

/** Characters. It is matched against every name that the template is asked for. */
const PATTERN_LENGTH_MAX = 1_024;

function compilePattern(text: string): (name: string) => readonly string[] {
  if (text.length > PATTERN_LENGTH_MAX)
    throw new TemplateLimitError(`Bad Regexp: longer than ${PATTERN_LENGTH_MAX} characters`);
  let pattern: Re2.RE2JS;
  try {
    pattern = (require('re2js') as typeof Re2).RE2JS.compile(text);
  } catch (error) {
    throw new Error(`Bad Regexp: ${messageOf(error)}`);
  }
  return (name) => {
    const matcher = pattern.matcher(name);
    if (!matcher.find()) return [];
    return Array.from({ length: matcher.groupCount() + 1 }, (_, group) => matcher.group(group) ?? '');
  };
}

/** All texts inside a value, ready to be filled in. Keys of maps stay as they are. */
function interpolated(value: unknown, path: string): (scope: Scope) => unknown {
  if (typeof value === 'string') {
    const fill = named(path, value, () => parseInterpolation(value));
    return (scope) => named(path, value, () => fill(scope));
  }
  if (Array.isArray(value)) {
    const items = value.map((item, at) => interpolated(item, `${path}[${at}]`));
    return (scope) => items.map((item) => item(scope));
  }
  if (typeof value !== 'object' || value === null) return () => value;
  const members = Object.entries(value).map(([key, member]) => [key, interpolated(member, `${path}.${key}`)] as const);
  return (scope) => Object.fromEntries(members.map(([key, member]) => [key, member(scope)]));
}

function named<T>(path: string, text: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    const message = `Bad format '${text}' in ${path}: ${messageOf(error)}`;
    throw error instanceof TemplateLimitError ? new TemplateLimitError(message) : new Error(message);
  }
}
