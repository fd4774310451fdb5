// Turns a started WebAssembly module into an Engine. This is the only place that parses the module's JSON.

/**
 * @typedef {import('./engine').Engine} Engine
 * @typedef {[name: string, result: string, ...parameters: string[]]} Signature  see bind.hpp
 */

/** The page asks for these on every update. Each returns the very same object for as long as nothing in it changes. */
const POLLED = ['page', 'timeControl', 'messagesInFlight'];

/** @param {string} json */
function valueOrThrow(json) {
  const { value, error, isOfType } = JSON.parse(json);
  if (error === undefined) return value;
  throw isOfType ? new TypeError(error) : new RangeError(error);
}

/** @returns {(json: string) => unknown} */
function createReusingParser() {
  let lastJson = '';
  /** @type {unknown} */
  let lastValue;
  return (json) => {
    if (json !== lastJson) lastValue = JSON.parse(json);
    lastJson = json;
    return lastValue;
  };
}

/** @type {(name: string, result: string) => ((json: string) => unknown) | undefined} */
function readerOf(name, result) {
  if (result === 'outcome') return valueOrThrow;
  if (result !== 'json') return undefined;
  return POLLED.includes(name) ? createReusingParser() : JSON.parse;
}

/**
 * The module's bindings, under their names in JavaScript.
 * @type {(module: object) => { name: string, boundAs: string, result: string, parameters: string[] }[]}
 */
export function bindingsOf(module) {
  /** @type {Signature[]} */
  const signatures = JSON.parse(Reflect.get(module, 'signatures')());
  return signatures.map(([boundAs, result, ...parameters]) => ({
    name: boundAs.replace(/_(.)/g, (_, letter) => letter.toUpperCase()),
    boundAs,
    result,
    parameters,
  }));
}

/**
 * The engine is the module itself, because C++ looks for the page's callbacks there.
 * @type {(module: object) => Engine}
 */
export function connect(module) {
  for (const { name, boundAs, result } of bindingsOf(module)) {
    const call = Reflect.get(module, boundAs);
    const read = readerOf(name, result);
    Reflect.set(module, name, read ? (/** @type {unknown[]} */ ...values) => read(call(...values)) : call);
  }
  return /** @type {Engine} */ (module);
}
