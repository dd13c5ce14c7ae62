// The results of the server's search, as hits.
import type { AnswerTo } from '../api/request';
import { Icon } from '../parts/icon';
import { href, hrefInNamespace, tenant } from './router';
import type { SearchHit } from './search-hit';
import { isNamed, wordsOf } from './search-names';
import { nameSeenFrom } from './tenant';

export type Found = AnswerTo<'GET /v1/search'>['Results'][number];
type Match = Found['Matches'][number];

/** This many characters of an output are shown before the match. */
const SHOWN_BEFORE = 20;

const inNamespace = (namespace: string | undefined, name: string): string =>
  nameSeenFrom(tenant.value, name, { namespace });

const matchIn = ({ Matches }: Found, ...fields: readonly string[]): Match | undefined =>
  Matches.find(({ Field }) => fields.includes(Field));

const isExact = ({ Matches }: Found, text: string): boolean =>
  Matches.some(({ Field, Line }) => ['ServiceID', 'ID', 'Address'].includes(Field) && isNamed([Line], text));

/** Instances that were found by their ID or address, or by several words. */
export const instanceHits = (results: readonly Found[], text: string): readonly SearchHit[] =>
  results.filter(isNamedInstance).map((found) => {
    const { Namespace, ServiceID = '', Node } = found;
    const detail = matchIn(found, 'Address', 'Tag', 'Meta')?.Line;
    const note = [detail, `on ${Node}`].filter(Boolean).join(' ');
    return { ...hitOf(found, inNamespace(Namespace, ServiceID)), note, isExact: isExact(found, text) };
  });

const isNamedInstance = (found: Found): boolean =>
  found.Kind === 'instance' && matchIn(found, 'ServiceID', 'Address', 'Service', 'Node', 'Tag') !== undefined;

/** The names of services and nodes have groups of their own. */
export const detailHits = (results: readonly Found[], text: string): readonly SearchHit[] =>
  results.flatMap((found) => {
    const match = isNamedInstance(found) ? undefined : matchIn(found, 'Tag', 'ID', 'Address', 'Meta');
    if (!match) return [];
    const hit = { ...hitOf(found, match.Line), isExact: isExact(found, text) };
    if (match.Field !== 'Tag') return hit;
    const filter = new URLSearchParams({ filter: `tag:${wordsOf(match.Line)[0]}` });
    return { ...hit, to: `${hit.to}/instances?${filter}` };
  });

export const keyHits = (results: readonly Found[], text: string, field: 'Key' | 'Value'): readonly SearchHit[] =>
  results.flatMap((found) => {
    const { Key = '', Namespace } = found;
    const match = matchIn(found, field);
    if (!match) return [];
    const isName = field === 'Key';
    const isElsewhere = inNamespace(Namespace, Key) !== Key;
    return {
      sign: <Icon name={isName ? 'file' : 'kv'} />,
      title: isName ? Key : match.Line.trim(),
      note: [!isName && Key, isElsewhere && `in ${Namespace}`].filter(Boolean).join(' '),
      to: hrefInNamespace(Namespace, 'kv', ...Key.split('/'), 'edit'),
      isExact: isName && isNamed([Key], text),
    };
  });

export const outputHits = (results: readonly Found[]): readonly SearchHit[] =>
  results.flatMap((found) => {
    const match = matchIn(found, 'Output');
    if (!match) return [];
    // A row has little room, and the match must be in it.
    const from = Math.max(0, match.Start - SHOWN_BEFORE);
    return hitOf(found, `${from > 0 ? '…' : ''}${Array.from(match.Line).slice(from).join('')}`);
  });

function hitOf({ Kind, Service = '', ServiceID = '', Node = '', Namespace }: Found, title: string): SearchHit {
  if (Kind === 'node') return { sign: <Icon name="nodes" />, title, note: Node, to: href('nodes', Node) };
  const isService = Kind === 'service';
  return {
    sign: <Icon name="services" />,
    title,
    note: isService ? inNamespace(Namespace, Service) : `${inNamespace(Namespace, ServiceID)} on ${Node}`,
    to: hrefInNamespace(Namespace, 'services', Service, ...(isService ? [] : ['instances', Node, ServiceID])),
  };
}
