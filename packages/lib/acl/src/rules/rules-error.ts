import { placeOf, type Place } from '@tribune/formats/hcl';
import { CodedError } from '@tribune/platform/coded-error';

/** Rules that cannot be used, with the place if it is known. The text begins with Consul's sentence. */
export class RulesError extends CodedError<{ code: 'RULES_INVALID' } & Partial<Place>> {
  constructor(message: string, place?: Place) {
    super({ code: 'RULES_INVALID', ...place }, message);
  }
}

/** A text that cannot be read as rules. */
export const unreadable = (problem: string, place?: Place): RulesError =>
  new RulesError(`Failed to parse ACL rules: ${problem}`, place);

export function unreadableAt(text: string, at: number, problem: string): RulesError {
  const place = placeOf(text, at);
  return unreadable(`line ${place.line}, column ${place.column}: ${problem}`, place);
}

/** Rules that can be read, but have a value that does not exist. */
export function invalidAt(text: string, at: number, sentence: string): RulesError {
  const place = placeOf(text, at);
  return new RulesError(`${sentence} (line ${place.line}, column ${place.column})`, place);
}
