'use strict';
// Node caches an ES module by its URL and never forgets it, so each copy of the project gets its own URLs.
// Before Node 22.15, this file runs in another thread.

const { URL } = require('node:url');
const { receiveMessageOnPort } = require('node:worker_threads');
const { isProjectModule } = require('./project');

const PARAMETER = 'polyqueue';
/** node:test adds this to a mock's URL, which it no longer recognizes after any other change. */
const MOCK_PARAMETER = 'node-test-mock';

/** Its only element is the number of the copy that has the turn, or 0 for the test's modules. */
let activeCopy;
/** Delivers each new copy's number and shared paths. */
let port;
const listedByCopy = new Map();

function initialize(data) {
  ({ activeCopy, port } = data);
}

function listedFor(copy) {
  for (let next; (next = receiveMessageOnPort(port));) listedByCopy.set(...next.message);
  return listedByCopy.get(Number(copy)) ?? [];
}

function resolve(specifier, context, nextResolve) {
  const importersCopy = URL.canParse(context.parentURL) && new URL(context.parentURL).searchParams.get(PARAMETER);
  const copy = importersCopy || Atomics.load(activeCopy, 0);
  const inCopy = (resolved) => {
    if (!copy || !isProjectModule(resolved.url, listedFor(copy))) return resolved;
    const url = new URL(resolved.url);
    if (url.searchParams.has(MOCK_PARAMETER)) return resolved;
    url.searchParams.set(PARAMETER, copy);
    return { ...resolved, url: url.href };
  };
  const next = nextResolve(specifier, context);
  return next.then ? next.then(inCopy) : inCopy(next);
}

module.exports = { PARAMETER, initialize, resolve };
