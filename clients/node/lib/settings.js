'use strict';

// The same two patterns as in the server's launcher
const CHOOSABLE = /^POLYQUEUE_.*(AWS|SQS|SNS|LAMBDA|OCI|MNS|PUSH|HISTORY|MEMORY|STRICT|ENFORCE|LENIENT).*/;
const NEVER_CHOSEN = /KEY|SECRET|PASSWORD|PUBLIC|CORS|(?<!BASE)_URL$/;

/** The server settings that a run has chosen, as a sorted list of NAME=value. */
function chosenSettings(env) {
  return Object.entries(env)
    .map(([name, value]) => [name.toUpperCase(), value])
    .filter(([name]) => CHOOSABLE.test(name) && !NEVER_CHOSEN.test(name))
    .map(([name, value]) => `${name}=${value}`)
    .sort();
}

module.exports = { chosenSettings };
