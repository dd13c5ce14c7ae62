// What Jazzer.js runs. A parser may refuse its input, but not by an error that only a mistake in its code causes.
const { TARGETS } = require('./targets.cjs');

const MISTAKES = [TypeError, RangeError, ReferenceError, SyntaxError, URIError];
const { isAsync, load } = TARGETS[process.env.FUZZ_TARGET];
const { parse } = load(judge);

function judge(error) {
  if (!(error instanceof Error) || MISTAKES.some((kind) => error instanceof kind)) throw error;
}

/** @param {Buffer} input */
exports.fuzz = (input) => {
  try {
    return isAsync ? parse(input).catch(judge) : void parse(input);
  } catch (error) {
    return judge(error);
  }
};
