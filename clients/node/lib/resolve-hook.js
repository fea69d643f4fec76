'use strict';
// Node caches an ES module by its URL and never forgets it, so each copy of the project gets its own URLs.
// Before Node 22.15, this file runs in another thread.

const { URL } = require('node:url');
const { isProjectModule } = require('./project');

const PARAMETER = 'polyqueue';

/** Its only element is the number of the copy that has the turn, or 0 for the test's modules. */
let activeCopy;

function initialize(sharedArray) {
  activeCopy = sharedArray;
}

function resolve(specifier, context, nextResolve) {
  const importersCopy = URL.canParse(context.parentURL) && new URL(context.parentURL).searchParams.get(PARAMETER);
  const copy = importersCopy || Atomics.load(activeCopy, 0);
  const inCopy = (resolved) => {
    if (!copy || !isProjectModule(resolved.url)) return resolved;
    const url = new URL(resolved.url);
    url.searchParams.set(PARAMETER, copy);
    return { ...resolved, url: url.href };
  };
  const next = nextResolve(specifier, context);
  return next.then ? next.then(inCopy) : inCopy(next);
}

module.exports = { initialize, resolve };
