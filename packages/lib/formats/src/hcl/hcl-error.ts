import { CodedError } from '@tribune/platform/coded-error';

/** A place in a text, counted from 1. */
export interface Place {
  readonly line: number;
  readonly column: number;
}

/** Text that is not HCL, with the place where reading stopped. */
export class HclError extends CodedError<{ code: 'HCL_SYNTAX' } & Place> {
  constructor({ line, column }: Place, message: string) {
    super({ code: 'HCL_SYNTAX', line, column }, `line ${line}, column ${column}: ${message}`);
  }
}

/** A position in the text. Only the tokenizer and the string readers move it. */
export interface Cursor {
  readonly text: string;
  at: number;
}

export function placeOf(text: string, at: number): Place {
  const before = text.slice(0, at);
  return { line: before.split('\n').length, column: at - before.lastIndexOf('\n') };
}

export function failAt(text: string, at: number, message: string): HclError {
  return new HclError(placeOf(text, at), message);
}
