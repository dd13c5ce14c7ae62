import type { Member } from './members';
import { asItIs } from './type';

type Json = Record<string, unknown>;
/** Adds the members of a record to an object. */
export type Printer = (value: Readonly<Record<string, unknown>>, to: Json) => Json;

/**
 * Prints a record by code that is made for its members, as it would be written by hand. A loop over names takes ten times as long, and
 * most answers are made here. The names are those of descriptions; nothing that users write is in the code.
 */
export function printerOf(members: readonly Member[], hasTenants: boolean): Printer {
  let printer: Printer | undefined;
  return (value, to) => (printer ??= compiled(members, hasTenants))(value, to);
}

function compiled(members: readonly Member[], hasTenants: boolean): Printer {
  const lines = members.map(({ name, field, type }, at) => {
    const value = `value[${JSON.stringify(type.printedFrom ?? field)}]`;
    const printed = type.print === asItIs ? value : `prints[${at}](${value}, ${hasTenants})`;
    return `member = ${printed}; if (member !== undefined) to[${JSON.stringify(name)}] = member;`;
  });
  const code = `return (value, to) => { let member; ${lines.join('\n')} return to; };`;
  const make = new Function('prints', code) as (prints: readonly unknown[]) => Printer;
  return make(members.map(({ type }) => type.print));
}
