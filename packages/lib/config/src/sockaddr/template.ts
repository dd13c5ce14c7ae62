import { isTrue, printed } from './builtins';
import type { Value } from './functions';
import { parsePipeline, STRING, type Scope } from './pipeline';

/** An action in braces. Strings in it may hold braces; dashes trim the white space around it. */
const ACTION = new RegExp(`\\{\\{(?:-\\s)?((?:${STRING}|(?!\\}\\}).)*?)(?:\\s-)?\\}\\}`, 'gs');
const TRIMMED = new RegExp(`\\s*(\\{\\{-\\s)|(\\s-\\}\\})\\s*`, 'g');
const KEYWORD = /^(if|with|range|else|end|define|block|template|break|continue)\b(.*)$/s;
const ASSIGNMENT = /^\s*(\$\w+)(?:\s*,\s*(\$\w+))?\s*(:?=)(.*)$/s;
/** Nested ranges multiply their rounds. */
const ROUNDS_MAX = 100_000;

type Part = (scope: Scope) => string;

/**
 * Expands go-sockaddr templates such as `{{ GetPrivateIP }}` or
 * `{{ GetAllInterfaces | include "network" "10.0.0.0/8" | attr "address" }}`: Go's text/template with go-sockaddr's
 * functions. `machine` gives all addresses of this machine.
 */
export function expandTemplate(text: string, machine: Scope['machine']): string {
  const template = new Parser(text.replace(TRIMMED, '$1$2').split(ACTION)).whole();
  return template({ machine, dot: machine, variables: new Map([['$', { value: machine }]]) });
}

class Parser {
  private at = 0;
  private rounds = 0;

  /** @param pieces text and actions alternate, beginning with text */
  constructor(private readonly pieces: readonly string[]) {}

  whole(): Part {
    const { body, endedBy } = this.block();
    if (endedBy) throw new Error(`unexpected {{${endedBy.keyword}}} in template`);
    return body;
  }

  /** Reads up to `else`, `end` or the end of the template. */
  private block(): { readonly body: Part; readonly endedBy?: { readonly keyword: string; readonly rest: string } } {
    const parts: Part[] = [];
    const body: Part = (scope) => parts.map((part) => part(scope)).join('');
    for (;;) {
      const [text = '', action] = [this.pieces[this.at++], this.pieces[this.at++]?.trim()];
      if (text.includes('{{')) throw new Error('template is not closed');
      parts.push(() => text);
      if (action === undefined) return { body };
      const [, keyword, rest = ''] = KEYWORD.exec(action) ?? [];
      if (keyword === 'else' || keyword === 'end') return { body, endedBy: { keyword, rest: rest.trim() } };
      if (keyword) parts.push(this.control(keyword, rest));
      else if (!/^\/\*.*\*\/$/s.test(action)) parts.push(plainAction(action));
    }
  }

  private control(keyword: string, head: string): Part {
    if (!['if', 'with', 'range'].includes(keyword))
      throw new Error(`"${keyword}" is not supported in address templates`);
    const [, first, second, , pipelineText = head] = ASSIGNMENT.exec(head) ?? [];
    const pipeline = parsePipeline(pipelineText);
    const { body, endedBy } = this.block();
    if (!endedBy) throw new Error(`{{${keyword}}} has no {{end}}`);
    const otherwise = endedBy.keyword === 'end' ? () => '' : this.otherwise(keyword, endedBy.rest);
    return (scope) => {
      const value = pipeline(scope);
      if (!isTrue(value)) return otherwise(within(scope, scope.dot, [first, value]));
      if (keyword !== 'range') return body(within(scope, keyword === 'if' ? scope.dot : () => value, [first, value]));
      if (typeof value !== 'object') throw new Error('range needs a list of interfaces');
      if ((this.rounds += value.length) > ROUNDS_MAX) throw new Error(`a template has more than ${ROUNDS_MAX} rounds`);
      return value
        .map((row, at) => body(within(scope, () => [row], [second && first, at], [second ?? first, [row]])))
        .join('');
    };
  }

  /** `else if` and `else with` share their `end` with what they follow. */
  private otherwise(keyword: string, afterElse: string): Part {
    const [, chained, head = ''] = KEYWORD.exec(afterElse) ?? [];
    if (chained) return this.control(chained, head);
    const { body, endedBy } = this.block();
    if (afterElse !== '' || endedBy?.keyword !== 'end') throw new Error(`{{${keyword}}} has no {{end}}`);
    return body;
  }
}

/** Prints its value, unless it is assigned to a variable. */
function plainAction(action: string): Part {
  const [, name, , sign, pipelineText = action] = ASSIGNMENT.exec(action) ?? [];
  const pipeline = parsePipeline(pipelineText);
  return (scope) => {
    const value = pipeline(scope);
    if (name === undefined) return printed(value);
    const variable = scope.variables.get(name);
    if (sign === ':=') scope.variables.set(name, { value: () => value });
    else if (variable) variable.value = () => value;
    else throw new Error(`undefined variable ${JSON.stringify(name)}`);
    return '';
  };
}

/** The scope of a block: what it declares ends with it. */
function within(outer: Scope, dot: Scope['dot'], ...declared: (readonly [string | undefined, Value])[]): Scope {
  const variables = new Map(outer.variables);
  for (const [name, value] of declared) if (name) variables.set(name, { value: () => value });
  return { machine: outer.machine, dot, variables };
}
