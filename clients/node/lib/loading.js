'use strict';
// Finds out which modules have loaded or failed to load, which neither Node nor the runners report.

const { URL } = require('node:url');
const { mainGlobal } = require('./main-context');
const { fileOf, isProjectModule } = require('./project');
const { PARAMETER } = require('./resolve-hook');

/** The functions with which Node, Jest and Vitest run a module's top level. */
const LOADER_FRAME =
  /^ +at .*(\._compile|ModuleJob\w*\.run\w*|Module\.evaluate|ModuleExecutor\.exec|\._?(exec|run\w*)Module) /m;
const FRAME = /^ +at (?:async )?(?:.*? \()?(.+):\d+:\d+\)?$/gm;

/** The project's module whose top level has thrown an error, if any. */
function failedModule(error, listed) {
  const [frames, loader] = String(error?.stack).split(LOADER_FRAME);
  const files = loader ? [...frames.matchAll(FRAME)].map(([, key]) => fileOf(key)) : [];
  return files.findLast((file) => isProjectModule(file, listed));
}

/** The ES modules in Node's own cache, which only the inspector can list. The test's have the copy number 0. */
function parsedEsModules() {
  const modules = [];
  if (globalThis !== mainGlobal || !process.features.inspector) return modules;
  const session = new (require('node:inspector').Session)();
  session.on('Debugger.scriptParsed', ({ params: { url, isModule } }) => {
    if (isModule && url.startsWith('file:'))
      modules.push({ file: fileOf(url), copy: Number(new URL(url).searchParams.get(PARAMETER)) });
  });
  session.connect();
  session.post('Debugger.enable');
  session.disconnect();
  return modules;
}

module.exports = { failedModule, parsedEsModules };
