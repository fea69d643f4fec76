// Each function has its own copy of the project's modules. project/layouts.cjs holds the checks.
const assert = require('node:assert/strict');
const { symlinkSync } = require('node:fs');
const path = require('node:path');
const { test } = require('node:test');
const { createProject, JEST, VITEST } = require('./support');

const CONFIG = '{ url: process.env.QUEUE_URL, onlyFirst: process.env.ONLY_FIRST }';
const COMMON_CONFIG = `exports.config = ${CONFIG};`;
const MANIFEST = '{"version": "1.0.0"}';
const common = (top, config = 'config') => `${top}; exports.handler = async () => require('probe').report(${config});`;
const standard = (top, config = 'config') =>
  `import probe from 'probe'; ${top}; export const handler = async () => probe.report(${config});`;
const requiring = (name) => common(`const { config } = require('${name}')`);
const importing = (name) => standard(`import { config } from '${name}'`);

const FILES = {
  'node_modules/probe/index.js': 'exports.report = (config) => void (exports.config = config);',
  'config.cjs': COMMON_CONFIG,
  'config.mjs': `export const config = ${CONFIG};`,
  'settings.ts': `export const config: object = ${CONFIG};`,
  'workspace/index.js': COMMON_CONFIG,
  'one/app.js': requiring('./utils'),
  'one/utils.js': COMMON_CONFIG,
  'two/app.js': requiring('./utils'),
  'two/utils.js': "module.exports = require('../config.cjs');",
  'common.js': requiring('./config.cjs'),
  'linked.js': requiring('workspace'),
  'lazy-require.js': common('', "require('./config.cjs').config"),
  'require-twice.js': common("require('./config.cjs').config.marked = true", "require('./config.cjs').config"),
  'common-import.js': common('', "(await import('./config.mjs')).config"),
  'require-standard.js': requiring('./indirect.mjs'),
  'indirect.mjs': "export * from './config.mjs';",
  'standard.mjs': importing('./indirect.mjs'),
  'import-common.mjs': importing('./config.cjs'),
  'lazy-import.mjs': standard('', "(await import('./config.mjs')).config"),
  'create-require.mjs': standard(
    "import { createRequire } from 'node:module'",
    "createRequire(import.meta.url)('./config.cjs').config",
  ),
  'typed.ts': importing('./settings'),
  'pay.js': "exports.charge = () => 'real';",
  'paying.js': common(`const config = { ...${CONFIG}, paid: require('./pay').charge() }`),
  'typed-paying.ts': standard(`import { charge } from './pay'; const config = { ...${CONFIG}, paid: charge() }`),
  'tax.ts': "export const rate = () => 'real';",
  'taxing.ts': standard(`import { rate } from './tax'; const config = { ...${CONFIG}, rate: rate() }`),

  'copied/nodejs/node_modules/own/index.js': COMMON_CONFIG,
  'copied/nodejs/node_modules/copied/index.js': '',
  'copied/nodejs/node_modules/copied/package.json': MANIFEST,
  'npm/nodejs/node_modules/.package-lock.json': '{"packages": {"node_modules/installed": {}}}',
  'npm/nodejs/node_modules/@shop/own/index.js': "module.exports = require('own');",
  'npm/nodejs/node_modules/@shop/own/package.json': MANIFEST,
  'npm/nodejs/node_modules/installed/index.js': '',
  'npm/nodejs/node_modules/installed/package.json': MANIFEST,
  'import-layer.mjs': importing('./copied/nodejs/node_modules/own/index.js'),
  'layered.js': common(`const { config } = require('@shop/own');
    config.shared = ['copied', 'installed', 'polyqueue-test'].every((name) => require(name).seenByTest)`),
};

const COMMON = `
  'a shared CommonJS module': { first: 'common.handler', importConfig: () => require('./config.cjs').config },
  'folders with the same file names': { first: 'one/app.handler', second: 'two/app.handler' },
  'layers': { first: 'layered.handler', expected: { shared: true } },
  'a linked package': { first: 'linked.handler' },
  'require in the handler': { first: 'lazy-require.handler' },
  'require at the top and in the handler': { first: 'require-twice.handler', expected: { marked: true } },
  'a patch in a loader': {
    first: { load() { require('./pay').charge = () => 'patch'; return require('./paying').handler; } },
    expected: { paid: 'patch' },
  },`;
const STANDARD = `
  'a shared ES module': { first: 'standard.handler', importConfig: async () => (await import('./config.mjs')).config },
  'import in the handler': { first: 'lazy-import.handler' },
  'an ES module that imports CommonJS': { first: 'import-common.handler' },
  'CommonJS that imports an ES module': { first: 'common-import.handler' },
  'an imported layer': { first: 'import-layer.handler' },
  'createRequire': { first: 'create-require.handler' },
  'a loader that imports': { first: { load: async () => (await import('./standard.mjs')).handler } },`;
const REQUIRED = "'a required ES module': { first: 'require-standard.handler' },";
const TYPESCRIPT = `
  'TypeScript': { first: 'typed.handler', importConfig: async () => (await import('./settings')).config },
  'TypeScript with a loader': { first: { load: async () => (await import('./typed')).handler } },
  'a loader that resets': { first: { load: async () => (vi.resetModules(), await import('./typed')).handler } },
  'a spy in a loader': {
    first: {
      async load() {
        vi.spyOn(await import('./tax'), 'rate').mockReturnValue('spy');
        return (await import('./taxing')).handler;
      },
    },
    expected: { rate: 'spy' },
  },
  'vi.mock': { first: 'typed-paying.handler', expected: { paid: 'mock' } },`;
const REQUIRE = "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);";

const VITEST_HEADER = `import { afterAll, test, vi } from 'vitest'; import { charge } from './pay';
  vi.mock('./pay'); vi.mocked(charge).mockReturnValue('mock');`;

const RUNNERS = {
  'node:test': {
    args: ['--test', 'a.test.mjs'],
    header: `import { after as afterAll, test } from 'node:test'; ${REQUIRE}`,
    layouts: COMMON + STANDARD + REQUIRED,
  },
  Vitest: {
    args: [VITEST, 'run', '--testTimeout=90000', '--hookTimeout=90000', 'a.test.ts'],
    header: VITEST_HEADER,
    layouts: COMMON + STANDARD + REQUIRED + TYPESCRIPT,
  },
  'Vitest with a VM pool': {
    args: [VITEST, 'run', '--pool=vmThreads', '--testTimeout=90000', '--hookTimeout=90000', 'a.test.ts'],
    header: VITEST_HEADER,
    layouts: COMMON + STANDARD + TYPESCRIPT,
  },
  Jest: {
    args: [JEST, '--testTimeout=90000', 'a.test.js'],
    header: "jest.mock('./pay', () => ({ charge: () => 'mock' }));",
    layouts: `'jest.mock': { first: 'paying.handler', expected: { paid: 'mock' } }, ${COMMON}`,
  },
  'Jest with ES modules': {
    args: ['--experimental-vm-modules', JEST, '--testTimeout=90000', 'a.test.mjs'],
    header: REQUIRE,
    layouts: COMMON + STANDARD,
  },
};

for (const [runner, { args, header, layouts }] of Object.entries(RUNNERS)) {
  test(`under ${runner}, each function has its own modules and shares the libraries`, async (t) => {
    const project = createProject(t, {
      ...FILES,
      [args.at(-1)]: `${header}
        for (const name of ['copied', 'installed', 'polyqueue-test']) require(name).seenByTest = true;
        require('./layouts.cjs')(test, afterAll, { ${layouts} });`,
    });
    const file = (name) => path.join(project.directory, name);
    symlinkSync(file('workspace'), file('node_modules/workspace'));
    const NODE_PATH = ['copied', 'npm'].map((layer) => file(`${layer}/nodejs/node_modules`)).join(path.delimiter);

    const { status, output } = await project.node(args, { NODE_PATH, POLYQUEUE_TIMEOUT: '60s' });

    assert.equal(status, 0, output);
  });
}

test('a runner whose module cache cannot be found is refused', async (t) => {
  const project = createProject(t, {
    ...FILES,
    'a.test.ts': `import { expect, test, vi } from 'vitest'; import { usePolyqueue } from 'polyqueue-test';
      const polyqueue = usePolyqueue({ queues: 'functions.yaml' });
      test('another version of Vitest', async () => {
        vi.stubGlobal('__vitest_worker__', { ...__vitest_worker__, evaluatedModules: undefined });
        for (const handler of ['typed.handler', { load: async () => (await import('./typed')).handler }])
          await expect(polyqueue.trigger('First', handler)).rejects.toThrow('Pass it as a function');
        await polyqueue.trigger('First', (await import('./typed')).handler);
        vi.unstubAllGlobals();
      });`,
  });

  const { status, output } = await project.node([VITEST, 'run', 'a.test.ts']);

  assert.equal(status, 0, output);
});
