'use strict';
// Node caches an ES module by its URL and never forgets it, so each copy of the project gets its own URLs.

const { URL } = require('node:url');
const { shared } = require('./main-context');
const { isProjectModule } = require('./project');

const PARAMETER = 'polyqueue';
/** node:test adds this to a mock's URL, which it no longer recognizes after any other change. */
const MOCK_PARAMETER = 'node-test-mock';

/** activeCopy is the number of the copy that has the turn, or 0 for the test's. Each copy lists its shared paths. */
const state = (shared.modules ??= { activeCopy: 0, listedByCopy: [[]], isHooked: false });

function resolve(specifier, context, nextResolve) {
  const copy = Number(URL.parse(context.parentURL)?.searchParams.get(PARAMETER)) || state.activeCopy;
  const resolved = nextResolve(specifier, context);
  if (!copy || !isProjectModule(resolved.url, state.listedByCopy[copy] ?? [])) return resolved;
  const url = new URL(resolved.url);
  if (url.searchParams.has(MOCK_PARAMETER)) return resolved;
  url.searchParams.set(PARAMETER, copy);
  return { ...resolved, url: url.href };
}

module.exports = { PARAMETER, resolve, state };
