import { serviceRouter, type Route, type ServiceRouter } from '../kinds/service-router';
import { entriesOf } from '../testing/entries';
import { throughOwnRouters } from './own-routers';

const routes = (...Routes: readonly object[]) => ({ Kind: 'service-router', Name: 'web', Routes });
const to = (match: object, destination: object) => ({ Match: { HTTP: match }, Destination: destination });

/** The routes of a gateway that lets these requests through to `web`, whose router sends some to `other`. */
function combined(outer: object, own: object): readonly Route[] {
  const gateway = entriesOf({ ...routes(to(outer, { Service: 'web' })), Name: 'gate' });
  const entries = entriesOf(routes(to(own, { Service: 'other', ServiceSubset: 'v2' })));
  return throughOwnRouters(gateway.get(serviceRouter, 'gate') as ServiceRouter, entries).Routes!;
}

/** Which requests go where. */
const outcome = (outer: object, own: object): readonly string[] =>
  combined(outer, own).map((one) => {
    const { PathExact, PathPrefix, PathRegex, Methods } = one.Match!.HTTP!;
    const { Service, ServiceSubset } = one.Destination!;
    return `${[PathExact || `${PathPrefix}${PathRegex}*`, ...(Methods ?? [])].join(' ')} → ${Service}${ServiceSubset}`;
  });

test.each([
  ['a longer prefix', { PathPrefix: '/' }, { PathPrefix: '/admin' }, ['/admin* → otherv2', '/* → web']],
  ['one inside of the other', { PathPrefix: '/a' }, { PathExact: '/a/b' }, ['/a/b → otherv2', '/a* → web']],
  ['a prefix of an exact path', { PathExact: '/a/b' }, { PathPrefix: '/a' }, ['/a/b → otherv2', '/a/b → web']],
  ['nothing in common', { PathPrefix: '/a' }, { PathPrefix: '/b' }, ['/a* → web']],
  ['another exact path', { PathPrefix: '/a/b' }, { PathExact: '/a' }, ['/a/b* → web']],
  ['a pattern and any path', { PathRegex: '/x.' }, { PathPrefix: '/' }, ['/x.* → otherv2', '/x.* → web']],
  ['a pattern and a path', { PathRegex: '/x.' }, { PathPrefix: '/x' }, ['/x.* → web']],
  [
    'common methods',
    { PathPrefix: '/', Methods: ['GET', 'PUT'] },
    { Methods: ['PUT', 'POST'] },
    ['/* PUT → otherv2', '/* GET PUT → web'],
  ],
  ['no common method', { PathPrefix: '/', Methods: ['GET'] }, { Methods: ['PUT'] }, ['/* GET → web']],
])('%s', (_, outer, own, expected) => {
  expect(outcome(outer, own)).toEqual(expected);
});

interface PathMatch {
  readonly PathExact?: string;
  readonly PathPrefix?: string;
  readonly CaseInsensitive?: boolean;
  readonly Header?: readonly { readonly Name: string; readonly Prefix: string }[] | null;
}

/** Whether Envoy finds that a request for the path matches. */
function isMatch({ PathExact, PathPrefix = '', CaseInsensitive, Header }: PathMatch, path: string): boolean {
  const fold = (text: string): string => (CaseInsensitive ? text.toLowerCase() : text);
  const hasPath = PathExact ? fold(path) === fold(PathExact) : fold(path).startsWith(fold(PathPrefix));
  return hasPath && (Header ?? []).every(({ Name, Prefix }) => Name === ':path' && path.startsWith(Prefix));
}

test('where the router of a service ignores letter case, exactly the requests that the gateway lets through follow it', () => {
  const texts = ['/a', '/A', '/a/b', '/A/b', '/A/B'];
  const all = texts.flatMap((text): PathMatch[] => [{ PathExact: text }, { PathPrefix: text }]);
  const own = [false, true].flatMap((CaseInsensitive) => all.map((one) => ({ ...one, CaseInsensitive })));
  const wrong = all.flatMap((outer) =>
    own.flatMap((inner) => {
      const routes = combined(outer, inner).filter(({ Destination }) => Destination!.Service === 'other');
      const follows = (path: string): boolean => routes.some(({ Match }) => isMatch(Match!.HTTP!, path));
      const isWrong = (path: string): boolean => follows(path) !== (isMatch(outer, path) && isMatch(inner, path));
      return [...texts, '/a/B', '/a/b/c'].filter(isWrong).map((path) => ({ outer, inner, path }));
    }),
  );
  expect(wrong).toEqual([]);
});
