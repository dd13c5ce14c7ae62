// Groups of DNS queries; a profile asks all of its groups in the order of cases.mjs.
export const groups = [];

export function group(name, profile, list) {
  const g = { name, profile, list: typeof list === 'function' ? list() : list };
  groups.push(g);
  return g;
}

// Queries of the profile dns once more, in another domain if wished.
export function reused(titles, domain = 'consul') {
  const all = groups.filter((g) => g.profile === 'dns').flatMap((g) => g.list);
  return all
    .filter(([title]) => titles.includes(title))
    .map(([title, name, type, opts]) => [title, name.replace(/(^|\.)consul$/, `$1${domain}`), type, opts]);
}

export const casesOf = (profile) => groups.filter((g) => g.profile === profile).flatMap((g) => g.list);
