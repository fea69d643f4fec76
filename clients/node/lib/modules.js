'use strict';
// Gives a function its own copy of the project's modules. Like its variables, they replace the test's during its turns.

const Module = require('node:module');
const { pathToFileURL } = require('node:url');
const vm = require('node:vm');
const { mainGlobal, shared } = require('./main-context');
const { isProjectModule } = require('./project');
const { initialize, resolve } = require('./resolve-hook');
const { jestState } = require('./runners');

const state = (shared.modules ??= { copies: 0, activeCopy: new Int32Array(new SharedArrayBuffer(4)), hooked: false });

class ProjectCopy {
  #number = ++state.copies;
  /** For each module cache, the entries that are set aside: the test's during a turn, and otherwise this copy's. */
  #setAside;

  constructor() {
    const inSandbox = globalThis !== mainGlobal; // under Jest, and in Vitest's VM pools
    if (!inSandbox) hookIntoNode();
    const caches = [...(inSandbox ? sandboxCaches() : [requireCache()]), ...vitestCaches()];
    this.#setAside = new Map(caches.map((cache) => [cache, []]));
  }

  enter() {
    this.#swap();
    Atomics.store(state.activeCopy, 0, this.#number);
  }

  leave() {
    this.#swap();
    Atomics.store(state.activeCopy, 0, 0);
  }

  #swap() {
    for (const [cache, incoming] of this.#setAside) {
      const outgoing = [...cache.keys()].filter(isProjectModule).map((key) => [key, cache.get(key)]);
      for (const [key] of outgoing) cache.delete(key);
      for (const [key, module] of incoming) cache.set(key, module);
      this.#setAside.set(cache, outgoing);
    }
  }
}

/** Loads a file as the test would, with the runner's transforms, aliases and mocks. */
function importWithRunner(file) {
  if (globalThis.__vitest_index__) return globalThis.__vitest_index__.vi.importActual(file);
  if (!jestState()) return import(pathToFileURL(file).href);
  const canCopyEsModules = vm.SourceTextModule && sandboxCaches().length > 1;
  return canCopyEsModules ? import(file) : require(file);
}

function requireCache() {
  return {
    keys: () => Object.keys(require.cache),
    get: (file) => require.cache[file],
    set: (file, module) => (require.cache[file] = module),
    delete: (file) => delete require.cache[file],
  };
}

/** Holds what vi.resetModules() would discard, which a handler still needs if it imports a module later. */
function vitestCaches() {
  const { evaluatedModules, moduleCache } = globalThis.__vitest_worker__ ?? {};
  if (!evaluatedModules) return moduleCache ? [moduleCache] : []; // before Vitest 4
  const nodes = evaluatedModules.idToModuleMap;
  const set = (id, { promise, exports, evaluated }) => Object.assign(nodes.get(id), { promise, exports, evaluated });
  const get = (id) => ({ ...nodes.get(id) });
  return [{ keys: () => nodes.keys(), get, set, delete: (id) => set(id, { evaluated: false }) }];
}

/**
 * A sandbox's require.cache is a read-only view, so this watches a lookup to find the maps behind it. Recent versions
 * of Jest have a second one for ES modules. jest.isolateModules would copy the libraries too, and miss later requires.
 */
function sandboxCaches() {
  const { prototype } = mainGlobal.Map;
  const { get } = prototype;
  const caches = new Set();
  prototype.get = function (key) {
    caches.add(this);
    return get.call(this, key);
  };
  try {
    void require.cache[__dirname];
  } finally {
    prototype.get = get;
  }
  if (caches.size === 0) throw new Error('With this test runner, pass the handler as a function');
  return [...caches];
}

function hookIntoNode() {
  if (state.hooked) return;
  state.hooked = true;
  initialize(state.activeCopy);
  if (Module.registerHooks) Module.registerHooks({ resolve });
  else Module.register('./resolve-hook.js', pathToFileURL(__filename), { data: state.activeCopy });
  importRequiredEsModules();
}

/** require() caches an ES module under its plain URL, whatever the hook says. So it gets one that imports the copy. */
function importRequiredEsModules() {
  const compile = Module.prototype._compile;
  Module.prototype._compile = function (...args) {
    const [, file, format] = args;
    const copy = Atomics.load(state.activeCopy, 0);
    if (!copy || !/^module/.test(format) || !isProjectModule(file)) return compile.apply(this, args);
    if (!Module.registerHooks)
      throw new Error(`Before Node 22.15, a function cannot require its own copy of ${file}. Use import() instead`);
    compile.call(this, `export * as all from ${JSON.stringify(pathToFileURL(file))}`, `${file}.${copy}`, 'module');
    const { all } = this.exports;
    this.exports = all['module.exports'] ?? ('default' in all ? { __esModule: true, ...all } : all);
  };
}

module.exports = { ProjectCopy, importWithRunner };
